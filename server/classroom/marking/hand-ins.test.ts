import { expect, test } from "vitest";
import { decodeText } from "#workbench/core/inputs/index.ts";
import { readHandIns } from "./hand-ins.ts";

const RUN =
  "!2,('pace':('tick':10000,'heartbeat':1000000),'names':!'S1','S2'*)," +
  "!!10000,'time-out-now',1*,!0,'partition',!!1*,!2***,!0,'write',1,'x','a%20b'**,8897164e";
const TASK = "https://raft.example/a,b/#exercise=lost-write";
const URL = `${TASK}/${RUN}`;
const NONE = "No link was handed in.";

/** Each student's name, with what is wrong unless the run was read. */
async function read(text: string | Buffer): Promise<readonly string[]> {
  const decoded = decodeText(Buffer.from(text));
  if (!decoded.ok) throw new Error(decoded.error);
  return (await readHandIns(decoded.value)).handIns.map(({ name, link }) => {
    if (typeof link === "string") return `${name}: ${link}`;
    return link.exercise === "lost-write" && link.runText === RUN
      ? name
      : `${name}: ${link.runText}`;
  });
}

const wrapped = (text: string, lineEnd: string): string =>
  (text.match(/.{1,36}/g) ?? []).join(lineEnd);

function proofpoint(): string {
  const taken = Buffer.from((URL.match(/[#*%]/g) ?? []).join("")).toString("base64url");
  const address = URL.replace(/[#*%]+/g, ({ length }) => ["*", "**A", "**B"][length - 1] ?? "");
  return `https://urldefense.com/v3/__${address}__;${taken}!!Ab_c!D-e$`;
}

const hex = (sign: string): string => `-${sign.charCodeAt(0).toString(16).toUpperCase()}`;
const dashed = URL.replace(/[^\w./]/g, hex).replaceAll("/", "_");
const escaped = encodeURIComponent(URL).replaceAll("'", "%27");

test.each([
  ["in angle brackets", `<${URL}>`],
  ["before punctuation", `(${URL}). Thanks!`],
  ["in Markdown", `[${URL}](${URL})`],
  ["twice, as Outlook writes it", `${URL}<${URL}>`],
  ["with a further parameter", `${URL}&captions=!'a',1*`],
  ["with typographic quotes", URL.replaceAll("'", "’")],
  ["with escaped signs", URL.replaceAll("'", "%27").replaceAll("*", "%2A")],
  ["wrapped", wrapped(URL, "\r\n")],
  ["wrapped and quoted", wrapped(`<${URL}>`, " \n> ")],
  ["on the line below the name", `\n${URL}`],
  ["in Safe Links", `https://eur01.safelinks.protection.outlook.com/?url=${escaped}&data=05%7C`],
  ["in Google's redirect", `https://www.google.com/url?q=${escaped}&sa=D`],
  ["in Proofpoint's version 3", proofpoint()],
  ["in Proofpoint's version 2", `https://urldefense.proofpoint.com/v2/url?u=${dashed}&d=D`],
])("a link is read %s", async (_, link) => {
  expect(await read(`Ann Lee: ${link}\nBob: ${URL}`)).toEqual(["Ann Lee", "Bob"]);
});

test("a student without a run is listed with the cause", async () => {
  const lines = [
    "Subject: week 3",
    "Abe: later",
    `Ann: ${TASK}`,
    `Bob,${URL},late`,
    `Cem: ${URL.slice(0, -9)}`,
    "Dia Roy",
    "Eli: https://protect-eu.mimecast.com/s/abc",
    "Fay: https://raft.example/#run=!2",
    "That is all for today.",
  ];

  expect(await read(lines.join("\n"))).toEqual([
    `Abe: ${NONE}`,
    "Ann: ",
    "Bob",
    `Cem: ${RUN.slice(0, -9)}`,
    `Dia Roy: ${NONE}`,
    expect.stringMatching(/^Eli: .* replaced by a link scanner/),
    expect.stringMatching(/^Fay: .* playground/),
  ]);

  expect((await readHandIns(lines.join("\n"))).skipped).toEqual([1, 9]);
});

const TABLE = `Name,Link\r\nAbe,\r\n"Müller, Zoë","${URL}"\r\n`;

test.each([
  ["commas", TABLE],
  ["no header", TABLE.replace("Name,Link", "")],
  ["a header in another language", TABLE.replace("Name,Link", "Étudiant,Lien")],
  ["a title and empty rows", `Week 3,\n,\n${TABLE},\n`],
  ["semicolons", `sep=;\nName;Link\nAbe;\nMüller, Zoë;${URL}`],
  ["tabs, and the link first", `Link\tName\n\tAbe\n${URL}\tMüller, Zoë`],
  ["bars", `| Name | Link |\n| --- | --- |\n| Abe |  |\n| Müller, Zoë | ${URL} |`],
  ["a byte-order mark", `\ufeff${TABLE}`],
  ["UTF-16", Buffer.from(`\ufeff${TABLE}`, "utf16le")],
  ["the code page of Windows", Buffer.from(TABLE, "latin1")],
  [
    "more columns, and cells of several lines",
    `Time,Username,Last name,First name,Answer\n9:00,a1,Abe,,"Sorry,\nill"\n` +
      `9:05,m2,"Müller,",Zoë,"My ""run"":\n${URL}\nBye"`,
  ],
])("a table is read with %s", async (_, table) => {
  expect(await read(table)).toEqual([`Abe: ${NONE}`, "Müller, Zoë"]);
});

test("an empty name is not replaced by another column", async () => {
  expect(await read(`Name,Link,Note\n,${URL},late`)).toEqual([""]);
});

test("a row above the first link is skipped if it doesn't reach the link's column", async () => {
  const table = `Spring,2027\nAnn,Lee,${URL}`;
  expect(await read(table)).toEqual(["Ann Lee"]);
  expect((await readHandIns(table)).skipped).toEqual([1]);
});

test("a table is read if its first link is in a cell that goes on in the next line", async () => {
  expect(await read(`Name,Link\nAnn,"${URL}\nThank you!"\nAbe,`)).toEqual(["Ann", `Abe: ${NONE}`]);
});

test("in mail the sender is the student", async () => {
  const mails = [
    "From: =?utf-8?Q?Zo=C3=AB_Roy?= <zoe@example.org>",
    "Content-Transfer-Encoding: quoted-printable",
    "",
    `Here it is: ${wrapped(URL, "\n").replaceAll("=", "=3D").replaceAll("\n", "=\n")}`,
    `> Please solve ${TASK}`,
    "From: bob@example.org",
    "Subject: Sorry",
    "",
    "Tomorrow: promised.",
    'From: "Tutor" <tutor@example.org>',
    "",
    `Cem: ${URL}`,
    `Dia: ${URL}`,
  ];

  expect(await read(mails.join("\n"))).toEqual([
    "Zoë Roy",
    `bob@example.org: ${NONE}`,
    "Cem",
    "Dia",
  ]);
});

const MIME = "MIME-Version: 1.0\nContent-Type: text/plain; charset=iso-8859-1\n";
const FOLDED = "From: =?utf-8?b?Wm/DqyBNw7xsbGVy?=\n <zoe@students.example.org>\n";

test.each([
  ["folded, in a raw mail", `${FOLDED}${MIME}\n${URL}`],
  ["folded, in a mail saved as text", `${FOLDED}Subject: Run\n\n${URL}`],
  ["folded and quoted", `${FOLDED}\n${URL}`.replace(/^/gm, "> ")],
  ["folded before the name", `From:\n\tZoë Müller <z@example.org>\n${MIME}\n${URL}`],
  ["in small letters", `from: Zoë Müller <z@example.org>\n${MIME}\n${URL}`],
  ["after a tab, without an address", `From:\tZoë Müller\nSent:\tMonday\n\n${URL}`],
  ["with Outlook's mailto", `From: Zoë Müller [mailto:z@example.org]\n\n${URL}`],
  ["with the address twice", `From: Zoë Müller <z@example.org<mailto:z@example.org>>\n\n${URL}`],
  ["in a comment", `From: z@example.org (Zoë Müller)\n\n${URL}`],
  ["above a link in the subject", `${FOLDED}Subject: ${URL}\n${MIME}\nRun: ${URL}`],
  ["in a tutor's list in 8 bits", `From: t@example.org\n${MIME}\nZoë Müller: ${URL}\nCem: ${URL}`],
])("a sender keeps their own link if their name is %s", async (_, mail) => {
  for (const headers of [MIME, ""]) {
    const names = await read(`From: Bo Chen <bo@example.org>\n${headers}\nSorry.\n\n${mail}\n`);
    expect(names.filter((name) => name !== "Cem")).toEqual([`Bo Chen: ${NONE}`, "Zoë Müller"]);
  }
});

test("whoever only forwards a student's run is no student", async () => {
  const headers = `From: Tara <t@example.org>\nSubject: Fwd: hw\n${MIME}`;
  const forward = (link: string) => `${headers}\nFYI.\n\nFrom: Lena <l@example.org>\n\n${link}\n`;
  expect(await read(forward(URL))).toEqual(["Lena"]);
  expect(await read(forward("No link."))).toContain(`Tara: ${NONE}`);
});

test("a link below the teacher's quoted mail is the student's", async () => {
  const headers = `From: Ann <a@example.org>\nTo: Dr Roy <roy@example.org>\n${MIME}`;
  for (const from of ["From: Roy <Roy@example.org>", "From: Dr Roy\nSent: Monday"]) {
    expect(await read(`${headers}\n${from}\n\nSolve ${TASK}\n\nDone: ${URL}\n`)).toEqual(["Ann"]);
  }
});

const base64 = (text: string): string => wrapped(Buffer.from(text).toString("base64"), "\n");
const part = (type: string, text: string): string =>
  `Content-Type: ${type}\nContent-Transfer-Encoding: base64\n\n${base64(text)}\n`;
const mailOf = (from: string, ...parts: string[]): string =>
  `MIME-Version: 1.0\nFrom: ${from}\nContent-Type: multipart/mixed; boundary=b\n\n` +
  `${parts.map((each) => `--b\n${each}`).join("")}--b--\n`;

test("mail in base64 is read, with the link in its text, its HTML or an attached text", async () => {
  const attached = "text/plain\nContent-Disposition: attachment; filename=run.txt";
  const mails = [
    mailOf("=?iso-8859-2?Q?=A3ucja?=\n <l@example.org>", part("text/plain", `Hi!\n${URL}`)),
    mailOf("b@example.org", part("text/html", `<a href="${URL}">My run</a>`)),
    mailOf("Cem <c@example.org>", part("text/plain", "Attached."), part(attached, URL)),
    mailOf("Dia <d@example.org>", part("text/plain", "Tomorrow.")),
  ];
  const mbox = mails.map((mail) => `From x@example.org Mon Jan  4 09:00:00 2027\n${mail}\n`);
  const text = mbox.join("").replaceAll("\n", "\r\n");
  expect(await read(text)).toEqual(["Łucja", "b@example.org", "Cem", `Dia: ${NONE}`]);

  // Each student's line is within their own mail.
  const mailAt = (line: number): number =>
    text.split("\n", line).filter((each) => each.startsWith("MIME")).length;
  const { handIns } = await readHandIns(text);
  expect(handIns.map(({ line }) => mailAt(line))).toEqual([1, 2, 3, 4]);
});

test.each([
  "Group A\nAnn: URL\n\nGroup B\nBob: URL\nDia Roy",
  "Group A:\nAnn: URL\nGroup B: Tuesday\nBob: URL\nDia Roy:",
  "Ann: URL\nLate Submissions\nBob: URL\nDia Roy",
  "Ann: URL\nTuesday\nBob: URL\nDia Roy",
  "Ann: URL\n\nNachzügler\nBob: URL\nDia Roy",
  "Ryhmä A\nAnn: URL\nRyhmä B\nBob: URL\nDia Roy",
  "Ann: URL\nDublin\n------\nBob: URL\nDia Roy",
  "Cork:\n  Ann: URL\nDublin:\n  Bob: URL\n  Dia Roy",
  "Group A\nAnn\nURL\n\nGroup B\nBob\nURL\n\nDia Roy",
  "Name,Link\nGroup A,\nAnn,URL\nGroup B,\nName,Link\nBob,URL\nDia Roy,",
  "Group,Name,Link\n,Ann,URL\nGroup B,,\n,Bob,URL\n,Dia Roy,",
])("a heading is no student in %j", async (list) => {
  expect(await read(list.replaceAll("URL", URL))).toEqual(["Ann", "Bob", `Dia Roy: ${NONE}`]);
});

test.each([
  ["Team B", "Team A: URL\nTeam B\nTeam C: URL"],
  ["Team B", "Team A\nURL\nTeam B\nTeam C\nURL"],
  ["Friday Okafor", "Ann: URL\nFriday Okafor\nBob: URL"],
  ["Cem Kaya", "Ann: URL\nBob: URL\n\nCem Kaya\nDee: URL"],
  ["Team Rocket", "Ann: URL\nTeam Rocket: none"],
  ["Tom Batch", "Name,Link\nAnn,URL\nTom Batch,"],
  ["student7", "Name,Link\nAnn,URL\nstudent7,"],
  ["Dia R", "Ann: URL\n\nDia R\n\nBob: URL"],
  ["Dia", "Ann: URL\n\nDia:\nBob: URL"],
  ["dia@student.example", "Ann: URL\ndia@student.example:"],
])("%s is no heading in %j", async (name, list) => {
  expect(await read(list.replaceAll("URL", URL))).toContain(`${name}: ${NONE}`);
});

const TOM = "From: Tom Tutor <tom@example.org>\nTo: Tess Teacher <tess@example.org>\n";
const ANN = "From: Ann Lee <ann@example.org>\nTo: course@example.org\n";
const raw = (headers: string, subject: string, body: string, type = "text/plain"): string =>
  `${headers}Subject: ${subject}\nMIME-Version: 1.0\nContent-Type: ${type}\n\n${body}\n`;
const quoted = (text: string): string => text.replace(/^/gm, "> ");

const GERMAN = "Von: Ann Lee <ann@example.org>\nGesendet: Montag\nAn: Tom Tutor\nBetreff: hw";
const IN_HTML = `<div><b>From:</b> Ann Lee &lt;<a href="mailto:ann@example.org">ann@example.org</a>&gt;<br>
<b>Sent:</b> Monday<br></div><p><a href="${URL}">my run</a></p>`;

test.each([
  ["in German", raw(TOM, "WG: hw", `FYI\n\n${GERMAN}\n\n${URL}`)],
  ["with a new subject", raw(TOM, "late one", `Hier ist es:\n${GERMAN}\n\n${URL}`)],
  ["saved as text", `${TOM}Subject: WG: hw\n\n${GERMAN}\n\n${URL}`],
  ["quoted", raw(TOM, "Fwd: hw", quoted(`${GERMAN}\n\n${URL}`))],
  ["in bold", raw(TOM, "FW: hw", `*From:* Ann Lee <ann@example.org>\n*Sent:* Monday\n\n${URL}`)],
  ["in French, without addresses", raw(TOM, "TR: hw", `De : Ann Lee\nÀ : Tom Tutor\n\n${URL}`)],
  ["in Chinese", raw(TOM, "转发：hw", `发件人：Ann Lee <ann@example.org>\n主题：hw\n\n${URL}`)],
  [
    "with the subject first",
    raw(TOM, "hw", `Tárgy: hw\nDátum: 9:05\nFeladó: Ann Lee\n <a@b.hu>\n\n${URL}`),
  ],
  ["between two forms", raw(TOM, "WG: hw", `Phone: 555 0100\n${GERMAN}\nName: Ann\n\n${URL}`)],
  ["in HTML", raw(TOM, "FW: hw", IN_HTML, "text/html")],
  ["in quoted HTML", raw(TOM, "Fwd: hw", `<blockquote>${IN_HTML}</blockquote>`, "text/html")],
])("a forward %s names both people, and credits neither", async (_, mail) => {
  expect((await readHandIns(mail)).handIns).toMatchObject([
    { name: "Tom Tutor or Ann Lee", doubt: expect.stringContaining("Check whose it is") as string },
  ]);
});

test.each([
  [
    "a quoted header",
    `${quoted("From: Tess <tess@example.org>\nSent: Monday\nHand in.")}\n\n${URL}`,
  ],
  ["a quoted German header", `${quoted("Von: Tess <tess@example.org>\nAn: Ann Lee")}\n\n${URL}`],
  ["an introduction", `On Monday at 9:05, Tess <tess@example.org> wrote:\n> Hand in.\n\n${URL}`],
  ["a header below the link", `${URL}\n\nFrom: Tess <tess@example.org>\nSent: Monday\n\nHand in.`],
  ["a German header below it", `${URL}\n\nVon: Tess <tess@example.org>\nAn: Ann Lee\n\nHand in.`],
  [
    "the recipient's header",
    `Von: course@example.org\nAn: Ann Lee\nCc: Bob <b@example.org>\n\n${URL}`,
  ],
  ["a signature", `-- \nAnn\nEmail: lee@home.example\nPhone: 555 0100\n\nPS: ${URL}`],
  ["a form", `Course: Distributed Systems\nName: Ann Lee\nGroup: 4\n\n${URL}`],
  ["her own quoted mail", quoted(`From: Ann Lee <ann@example.org>\n\n${URL}`)],
  ["her link in an answer", quoted(`From: course@example.org\n\nNo.\n${quoted(URL)}`)],
])("a reply stays its sender's with %s", async (_, body) => {
  expect(await read(raw(ANN, "Re: hw", body))).toEqual(["Ann Lee"]);
});

test.each([
  "Student ID: 12345\nEmail: lee@home.example",
  "Course: Distributed Systems\nName: Ann Lee",
  "Name: Ann Marie Lee\nGroup: Tue 10:15",
  "Partner: Bob Ray <bob@example.org>\nGroup: 3",
  "Kurs: Verteilte Systeme\nName: Ann Lee\nMatrikelnummer: 12345",
])("the form %j is no forward, whatever the subject", async (form) => {
  for (const subject of ["hw", "Lab: Raft", "AW: hw"]) {
    expect(await read(raw(ANN, subject, `${form}\n\n${URL}`))).toEqual(["Ann Lee"]);
  }
});

test("a quoted link belongs to its quoted header", async () => {
  const body = `Thanks!\n${quoted(`From: Ann Lee <ann@example.org>\n\n${URL}`)}`;
  const reply = raw("From: Tess <tess@example.org>\nTo: ann@example.org\n", "Re: hw", body);
  expect(await read(reply)).toEqual([`Tess: ${NONE}`, "Ann Lee"]);
});

test("a server's tag doesn't hide a forward", async () => {
  expect(await read(raw(TOM, "[EXTERNAL] Fwd: hw", `FYI\n\n${ANN}\n${URL}`))).toEqual(["Ann Lee"]);
});

test("an attached mail counts for its own sender, however it is encoded", async () => {
  const attachments = [
    `Content-Type: message/rfc822\n\n${raw(ANN, "hw", URL)}`,
    part("message/rfc822", raw("From: Bob <b@example.org>\n", "hw", URL)),
    part(
      "application/octet-stream; name=hw.eml",
      raw("From: Cem <c@example.org>\n", "hw", "Later."),
    ),
  ];
  const mail = mailOf("Tom <t@example.org>", part("text/plain", "Hier."), ...attachments);
  expect(await read(mail + raw("From: Dia <d@example.org>\n", "hw", URL))).toEqual([
    "Ann Lee",
    "Bob",
    `Cem: ${NONE}`,
    "Dia",
  ]);
});
