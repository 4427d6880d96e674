/**
 * The problem that other members reject a member's peer certificate. `detail` is a key of `WHY` or
 * `DATES`, `distrusts` if the member rejects their certificates instead, or `plain` if only one
 * side uses TLS. `otherAddress` is the name that the certificate lacks.
 */
import { curl, memberList, path, step } from "../commands.ts";
import type { KindOfProblem } from "../finding.ts";

const DATES = new Map<string | undefined, string>([
  ["expired", "has expired"],
  ["early", "is not valid yet"],
  ["dates", "has expired or is not valid yet"],
]);
const WHY = new Map<string | undefined, string>([
  ["authority", " It is signed by an authority that is not trusted."],
  ["issuer", " Its issuer's certificate is not allowed to sign others."],
  ["name", " It doesn't cover the name or address that is used."],
  ["usage", " It isn't issued for both server and client use."],
]);

/**
 * Verifies a certificate against a CA. Reading the issuer is not enough, because a CA that was
 * created anew has the old one's name.
 */
const VERIFY = "openssl verify -CAfile CA_FILE";
const show = (options: string): string => `openssl x509 -noout ${options} -in`;
const ALL = ["the certificate", show("-issuer -dates -ext subjectAltName,extendedKeyUsage")];
/** For each `detail`, what to check and the command that shows it. */
const SHOWN = new Map<string | undefined, readonly string[]>([
  ["authority", ["the certificate against the others' CA", VERIFY]],
  ["dates", ["the certificate's issuer and dates", show("-issuer -dates")]],
  ["name", ["the certificate's names", show("-ext subjectAltName")]],
  ["usage", ["the certificate's key usage", show("-ext extendedKeyUsage")]],
]);

export const CERTIFICATE: KindOfProblem = {
  effect: "no-vote",
  ends: "rejoined",
  blames: "odd end",
  fault: "certificate rejected",
  repeats: true,
  etcdPage: "op-guide/security/",

  words({ who, them, others = [], members, tense, when, detail, probably, otherAddress, effect }) {
    if (detail === "distrusts") {
      return {
        brief: `${who} can't join`,
        title: `${who} rejects the others' certificates`,
        label: "rejects certificates",
        sentence:
          `${who} ${tense("has ", "")}rejected the peer certificate of ${them} ` +
          `${when}, so it ${tense("can't", "couldn't")} join.`,
      };
    }

    const unsure = probably && " The other end may be a client.";
    if (detail === "plain") {
      return {
        brief: "only one side uses TLS",
        label: "TLS mismatch",
        sentence:
          `connections between ${who} and ${them || "the others"} ${tense("have ", "")}failed ` +
          `${when}: one side uses TLS and the other doesn't.${unsure}`,
      };
    }

    const what = probably ? "certificate" : "peer certificate";
    const have = others.length === 1 ? "has" : "have";
    const rejected = them
      ? `${them} ${tense(`${have} `, "")}rejected ${who}'s ${what}`
      : `${who}'s ${what} ${tense("has been", "was")} rejected`;
    const dates = DATES.get(detail);
    const flaw = otherAddress ? `doesn't cover ${otherAddress}` : dates;
    const why = flaw ? ` It ${flaw}.` : (WHY.get(detail) ?? "");
    const brief = effect === "risk" ? `${who}'s certificate is rejected` : `${who} can't join`;
    const whose = members.length === 0 ? "a peer certificate" : `${who}'s certificate`;
    const rejection = members.length === 0 ? `${whose} is rejected` : brief;

    return {
      // A short answer may have room only for the brief. Dates get into it, because certificates
      // that were issued together expire together.
      brief: dates ? `${whose} ${dates}` : rejection,
      title: `${who}'s certificate is rejected`,
      label: "certificate rejected",
      sentence: `${rejected} ${when}.${why}${unsure}`,
    };
  },
  next(found) {
    const { who, detail, settings, setup } = found;
    if (detail === "plain") {
      return step(
        "See that all addresses and all members' settings agree on TLS.",
        setup.program === "nats"
          ? curl(found, "/varz")
          : setup.program === "etcd"
            ? memberList(found)
            : undefined,
      );
    }

    if (detail === "issuer") {
      return step(
        `See that the certificate which signed that of ${who} has CA:TRUE and Certificate Sign.`,
        "openssl x509 -noout -ext basicConstraints,keyUsage -in CA_FILE",
      );
    }

    if (detail === "distrusts") {
      return step(`Verify another member's certificate with ${who}'s CA.`, `${VERIFY} FILE`);
    }

    const [what, command] = SHOWN.get(DATES.has(detail) ? "dates" : detail) ?? ALL;
    const wait = found.probably ? "" : " Don't restart the others until this is fixed.";
    const file = path(settings.peerCertificate, "FILE");
    return step(`On ${who}, check ${what}.${wait}`, `${command} ${file}`);
  },
};
