/** Compares what other exporters report about the cluster; only for a live source. */
import { type SubmitEvent, useEffect, useId, useMemo, useState } from "react";
import { useStore } from "zustand";
import { trimAddress } from "#viewer/core/base/index.ts";
import { useAppStore } from "../../ui/page/index.ts";
import { hostAndPort, withoutToken } from "#viewer/app/socket/index.ts";
import { exportersText } from "./exporters.text.ts";
import { ComparisonTable } from "./ComparisonTable.tsx";
import { addExporter, setExporters, setOwnExporter, exporterChoice } from "./chosen-exporters.ts";
import { Button } from "../../ui/controls/index.ts";
import { watchedUrl } from "../../store/index.ts";
import "./compare.css";

const { link, form } = exportersText;

export function CompareExporters() {
  const url = useAppStore(watchedUrl);
  const firstUrl = useAppStore(({ session }) =>
    session?.name.type === "live" ? session.name.url : undefined,
  );
  const isPast = useAppStore((state) => state.time !== undefined);
  if (url === undefined) return null;
  // Key by the first exporter, so that the section keeps its state when another one takes over.
  const first = firstUrl ?? url;
  return <ComparisonSection key={first} url={url} firstUrl={first} isPast={isPast} />;
}

interface SectionProps {
  readonly url: string;
  readonly firstUrl: string;
  readonly isPast: boolean;
}

function ComparisonSection({ url, firstUrl, isPast }: SectionProps) {
  const { urls: chosen, requested } = useStore(exporterChoice);
  // Leave out the watched exporter: after a failover it may be one of the chosen ones.
  const urls = useMemo(() => chosen.filter((other) => withoutToken(other) !== url), [chosen, url]);
  const exporters = useAppStore(({ session }) => session?.exporters);
  const [isOpen, setOpen] = useState(urls.length + requested.length > 0);

  useEffect(() => {
    setOwnExporter(firstUrl);
    exporters?.setCompared(exporterChoice.getState().urls);
    return exporterChoice.subscribe((choice) => exporters?.setCompared(choice.urls));
  }, [exporters, firstUrl]);

  return (
    <details
      className="compare"
      open={isOpen}
      onToggle={(event) => setOpen(event.currentTarget.open)}
    >
      <summary>{exportersText.title}</summary>
      {isOpen && (
        <>
          <p className="hint">{exportersText.introduction}</p>
          {requested.length > 0 && <LinkRequest urls={requested} ownUrl={url} />}
          {isPast && urls.length > 0 && <p className="hint">{exportersText.onlyLive}</p>}
          {!isPast && urls.length > 0 && <ComparisonTable url={url} urls={urls} />}
          <AddForm ownUrl={url} />
        </>
      )}
    </details>
  );
}

function LinkRequest({ urls, ownUrl }: { urls: readonly string[]; ownUrl: string }) {
  return (
    <div className="compare-asked" role="group" aria-label={link.name}>
      <p>{link.question(urls.map(hostAndPort))}</p>
      <Button onClick={() => setExporters(urls.filter((url) => url !== ownUrl))}>
        {link.accept}
      </Button>
      <Button onClick={() => setExporters([])}>{link.decline}</Button>
    </div>
  );
}

function AddForm({ ownUrl }: { ownUrl: string }) {
  const field = useId();
  const [text, setText] = useState("");
  const [errorMessage, setErrorMessage] = useState("");

  const submit = (event: SubmitEvent<HTMLFormElement>): void => {
    event.preventDefault();
    const added = addExporter(trimAddress(text), ownUrl);
    setErrorMessage(added.ok ? "" : added.error);
    if (added.ok) setText("");
  };

  return (
    <form className="compare-add" onSubmit={submit}>
      <label htmlFor={field}>{form.label}</label>
      <input
        id={field}
        className="field mono"
        value={text}
        placeholder={form.example}
        autoComplete="off"
        spellCheck={false}
        aria-invalid={errorMessage !== ""}
        aria-describedby={`${field}-why`}
        onChange={(event) => setText(event.target.value)}
      />
      <Button type="submit">{form.add}</Button>
      <p id={`${field}-why`} className="error-message" role="status">
        {errorMessage}
      </p>
    </form>
  );
}
