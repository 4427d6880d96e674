/**
 * Shown when the watched exporter is gone: explains why no other exporter took over, and offers
 * buttons to try further ones.
 */
import { Button } from "../../ui/controls/index.ts";
import { useSampled, useAppStore } from "../../ui/page/index.ts";
import { hostAndPort } from "#viewer/app/socket/index.ts";
import { describeOtherExporters, findMemberAt, offerExporters } from "./other-exporters.ts";
import { otherExportersText } from "./alarms.text.ts";

const SENTENCES_LIMIT = 4;

export function ExporterOffers() {
  const exporters = useAppStore((state) => (state.time ? undefined : state.session?.exporters));
  // Join the lists into strings, which compare by value, so that unchanged lists cause no render.
  const others = useSampled((state) =>
    describeOtherExporters(state).slice(-SENTENCES_LIMIT).join(" "),
  );
  const offers = useSampled((state) => offerExporters(state).join(" "));
  if (exporters === undefined) return null;

  return (
    <>
      {others !== "" && <p className="wrap">{others}</p>}
      {offers !== "" && (
        <div className="buttons">
          {offers.split(" ").map((url) => (
            <ExporterOffer key={url} url={url} className="button exporter-offer" />
          ))}
        </div>
      )}
    </>
  );
}

export function ExporterOffer({ url, className }: { url: string; className: string }) {
  const exporters = useAppStore((state) => state.session?.exporters);
  const member = useAppStore((state) => findMemberAt(state.cluster, url));
  const label = otherExportersText.offer(hostAndPort(url), member);
  return (
    <Button className={className} title={label} onClick={() => exporters?.moveTo(url)}>
      <span>{label}</span>
    </Button>
  );
}

/** Offers the exporter of an unreachable member, which may show the other side of a partition. */
export function OtherSideOffer() {
  const exporters = useAppStore((state) => state.session?.exporters);
  const url = useSampled((state) => state.session?.exporters?.offers()[0]);
  if (url === undefined) return null;
  const label = otherExportersText.add(hostAndPort(url));
  return (
    <Button className="button other-side" title={label} onClick={() => exporters?.add(url)}>
      <span>{label}</span>
    </Button>
  );
}
