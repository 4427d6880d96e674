import { expect, it } from "vitest";
import { startLiveApp } from "#tests/support/app/app-fixture.ts";
import { simulatedPage } from "#tests/support/app/split-fixture.ts";
import { encode } from "#viewer/core/protocol/index.ts";
import { GOLD, PALETTES, type ThemeName } from "#viewer/core/picture/theme/index.ts";
import { ballotsPicture } from "../ballots/ballots-picture.ts";
import { sessionElections } from "../slow-motion/index.ts";
import type { AppState } from "../store/index.ts";
import { electionImageState } from "./election-image.ts";
import { graphSvg } from "./image-file.ts";
import { withPaneOfImage } from "./image-pane.ts";
import { createImageComposer } from "./image-scene.ts";

function svgOf(page: AppState, theme: ThemeName = "light", keepsTexts = false): string {
  const state = withPaneOfImage(page);
  const scene = createImageComposer(() => undefined, { keepsTexts }).compose(state, theme)?.scene;
  if (scene === undefined) throw new Error("nothing is composed");
  return graphSvg(scene, state, "A title", keepsTexts);
}

/** The table's words, in the order in which they are painted. */
function tableIn(svg: string): string {
  const [, table = ""] = svg.split('class="ballots"');
  const texts = [...table.matchAll(/>([^<]+)<\/text>/g)].map(([, text]) => text);
  return texts.slice(0, texts.indexOf("A title")).join(" ");
}

/** The leader has crashed, and its successor has led for a moment. */
function afterElection() {
  const page = simulatedPage();
  page.pass(70_000);
  page.act({ type: "crash", node: 1 });
  while (!sessionElections(page.live).some(({ lost, to }) => lost && to)) page.pass(500);
  page.pass(1_000);
  return page;
}

it.each(["light", "dark"] as const)("has the page's table in the log's place, %s", (theme) => {
  const state = afterElection().store.getState();
  const svg = svgOf(state, theme);
  const { rows = [], columns = [] } = ballotsPicture(state, 12) ?? {};
  const lines = rows.map(({ name }, line) => {
    const cells = columns.map((column) => column.cells[line]);
    return [name, ...cells.flatMap((cell) => [cell?.before, cell?.word, cell?.after])];
  });
  const verdicts = columns.map(({ heading, lead, rest }) => `${heading} ${lead}${rest}`);
  const labels = columns.map(({ label }) => label);

  expect(verdicts.at(-1)).toContain("wins");
  expect(tableIn(svg)).toBe(
    ["Who voted for whom", "term", labels, lines, verdicts].flat(2).filter(Boolean).join(" "),
  );
  expect(svg).not.toContain("replicated-log");
  expect(svg.split('class="ballots"')[1]).toContain(GOLD);
  expect(svg.split('class="ballots"')[1]).toContain(PALETTES[theme].background);
});

it("has the log again in a calm cluster, unless the page shows the table", () => {
  const page = afterElection();
  page.pass(70_000);
  const state = page.store.getState();

  expect(withPaneOfImage(state).showsBallots).toBe(false);
  expect(svgOf(state)).toContain("replicated-log");
  expect(tableIn(svgOf({ ...state, showsBallots: true }))).toContain("wins");
});

it("pictures an election with its own table, whatever has happened since", () => {
  const page = afterElection();
  const won = tableIn(svgOf(page.store.getState()));
  const election = sessionElections(page.live).at(-1)!;
  page.act({ type: "restart", node: 1 });
  page.act({ type: "time-out-now", node: 1 });
  page.pass(20_000);

  const [, verdict = "no verdict"] = /(node-\d wins.*)/.exec(won) ?? [];
  expect(tableIn(svgOf(electionImageState(page.store.getState(), election)))).toContain(verdict);
});

/** `<b>&` stands after a has gone down, and both others answer it with these details. */
function afterAnswers(details: unknown): AppState {
  const { app, environment, state } = startLiveApp();
  const send = (type: string, data: object): void => {
    environment.socket.send(JSON.stringify({ type, data }));
    environment.pass(1);
  };
  const become = (uuid: string, role: string) =>
    send("nodechange", { action: "update", node: { uuid, state: role } });

  const nodes = ["a", "<b>&", "c", "d"].map((commonName, n) => {
    return { uuid: `u${n}`, commonName, state: n === 0 ? "leader" : "follower" };
  });
  environment.socket.send(encode({ type: "state", nodes }));
  app.actions.setTimeFormat("utc");
  environment.pass(3_000);

  become("u0", "inactive");
  become("u1", "candidate");
  for (const voter of ["u2", "u3"]) {
    send("event", { source: "u1", target: voter, details: "request-vote" });
    send("event", { source: voter, target: "u1", details });
  }
  become("u1", "leader");
  environment.pass(2_000);
  return state();
}

it.each([{ type: "vote", note: "FAKE" }, "vote note=FAKE”FAKE"])(
  "quotes the answer %j by its kind, unless texts are kept",
  (details) => {
    const state = afterAnswers(details);
    expect(svgOf(state)).not.toContain("FAKE");
    expect(tableIn(svgOf(state))).toContain("“vote”");
    expect(tableIn(svgOf(state, "light", true))).toContain("FAKE");
  },
);

it("writes a name as text", () => {
  const svg = svgOf(afterAnswers("vote"));
  expect(svg).not.toContain("<b>");
  expect(tableIn(svg)).toMatch(/&(lt|#60);b&(gt|#62);&(amp|#38); wins/);
});

it("leaves the refusals to the table, and draws them without one", () => {
  const state = afterAnswers("vote-refused");
  const refusalsOf = (showsBallots: boolean) =>
    createImageComposer(() => undefined).compose({ ...state, showsBallots }, "light")?.scene
      .refusals.size;
  expect([refusalsOf(true), refusalsOf(false)]).toEqual([0, 2]);
});
