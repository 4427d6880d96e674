/**
 * Checks whether a member that the others have lost has a wrong cluster id or a bad certificate.
 */
import { displayText } from "#viewer/core/base/index.ts";
import type { ProcessClock } from "../../../../shared/clock.ts";
import type { RequestFailureKind } from "../../client/failure.ts";
import type { Symptom } from "../../cluster-facts.ts";
import { HOLD_MS } from "../../problems/symptoms.ts";
import { type MemberReport, memberName } from "../member-report.ts";
import { type PeerAnswer, type ShownCertificate, askPeerPort } from "./peer-port.ts";

const EVERY_MS = 2_000;
/** TLS ports are probed rarely, because etcd logs a warning for each of our handshakes. */
const WITH_TLS_EVERY_MS = 60_000;

interface PeerProbe {
  readonly url: string;
  askedAt: number;
  /**
   * How the client port was failing at the last probe. A change means that etcd stopped or started.
   */
  failure?: RequestFailureKind | undefined;
  isPending?: boolean;
  answer?: PeerAnswer | undefined;
  runsSince?: number | undefined;
}

export function createShutOutWatch(clock: ProcessClock) {
  const probes = new Map<string, PeerProbe>();
  const closing = new AbortController();
  let lost: readonly MemberReport[] = [];
  let sound: MemberReport | undefined;

  const ask = async ({ listed: { id, peerUrls }, silent }: MemberReport): Promise<void> => {
    const [url] = peerUrls;
    if (url === undefined) return;

    const known = probes.get(id);
    const probe = known?.url === url ? known : { url, askedAt: -Infinity };
    probes.set(id, probe);
    const isQuiet = probe.answer?.certificate !== undefined && probe.failure === silent?.kind;
    const everyMs = isQuiet ? WITH_TLS_EVERY_MS : EVERY_MS;
    if (probe.isPending === true || clock.now() - probe.askedAt < everyMs) return;

    Object.assign(probe, { isPending: true, askedAt: clock.now(), failure: silent?.kind });
    probe.answer = await askPeerPort(url, closing.signal);
    probe.isPending = false;
    probe.runsSince = probe.answer === undefined ? undefined : (probe.runsSince ?? clock.now());
  };

  const answerOf = (report: MemberReport | undefined): PeerAnswer | undefined =>
    report && probes.get(report.listed.id)?.answer;

  return {
    /**
     * Probes the members that the others have lost, and the leader for a good certificate to
     * compare.
     */
    poll(missed: readonly MemberReport[], leader: MemberReport | undefined): void {
      lost = missed.filter(
        ({ troubledSince = -Infinity }) => clock.now() - troubledSince > EVERY_MS,
      );
      const hasCertificate = lost.some((report) => answerOf(report)?.certificate !== undefined);
      const model = leader ?? sound;
      const isSound = lost.every(({ listed }) => listed.id !== model?.listed.id);
      sound = hasCertificate && isSound ? model : undefined;
      const asked = sound === undefined ? lost : [...lost, sound];
      for (const [id, { askedAt }] of probes) {
        const isKept = clock.now() - askedAt < EVERY_MS;
        if (!isKept && !asked.some(({ listed }) => listed.id === id)) probes.delete(id);
      }

      for (const report of asked) void ask(report);
    },
    runsSince: (id: string) => probes.get(id)?.runsSince,
    /** The symptoms that the probes show at `at`, which is Unix time in milliseconds. */
    symptoms: (clusterId: string, at: number): readonly Symptom[] =>
      lost.flatMap((report) => {
        const { clusterId: its = clusterId, certificate } = answerOf(report) ?? {};
        const { id, peerUrls } = report.listed;
        const note = displayText(`${memberName(report)} at ${peerUrls[0] ?? ""}`, 200);
        if (its !== clusterId && clusterId !== "") return [otherCluster(id, note, its, clusterId)];

        const flaw = certificate && flawOf(certificate, answerOf(sound)?.certificate, at);
        if (flaw === undefined) return [];

        const { detail, text } = flaw;
        const confidence = detail === "expired" || detail === "early" ? "proven" : "probable";
        const about = { members: [id], evidence: [{ text, note }], holdMs: HOLD_MS };
        return [{ kind: "certificate", detail, confidence, ...about }];
      }),
    close: () => closing.abort(),
  };
}

export function otherCluster(id: string, note: string, its: string, ours: string): Symptom {
  const evidence = [
    { text: `cluster_id: ${its}`, note },
    { text: `cluster_id: ${ours}`, note: "the others" },
  ];
  return { kind: "other-cluster", members: [id], confidence: "proven", evidence };
}

/**
 * Finds what is wrong with the certificate `shown`. We don't know which authorities the members
 * trust, so it is compared with a certificate that `works`.
 */
export function flawOf(
  shown: ShownCertificate,
  works: ShownCertificate | undefined,
  at: number,
): { readonly detail: string; readonly text: string } | undefined {
  // With --peer-auto-tls every certificate is self-signed, and nobody checks them.
  if (shown.isSelfSigned && works?.isSelfSigned !== false) return undefined;
  const { issuer, issuerKey, validFrom, validTo, names } = shown;
  if (at > Date.parse(validTo)) return { detail: "expired", text: `notAfter: ${validTo}` };
  if (at < Date.parse(validFrom)) return { detail: "early", text: `notBefore: ${validFrom}` };
  if (works === undefined) return undefined;

  if (issuer !== works.issuer) {
    return { detail: "authority", text: `issuer: ${issuer} (the leader's: ${works.issuer})` };
  }

  if (issuerKey !== works.issuerKey && issuerKey !== "" && works.issuerKey !== "") {
    const text = `authorityKeyIdentifier: ${issuerKey} (the leader's: ${works.issuerKey})`;
    return { detail: "authority", text };
  }

  const isMisnamed = works.coversHost && !shown.coversHost;
  return isMisnamed ? { detail: "name", text: `subjectAltName: ${names}` } : undefined;
}
