/** What can be done to the chosen server, beyond the actions of the dock. */
import { type Action, checkAction } from "#classroom/core/simulation/index.ts";
import { actionText } from "#workbench/app/ui/actions/index.ts";
import { Select } from "#workbench/app/ui/controls/index.ts";
import { useActions } from "#workbench/app/ui/page/index.ts";
import type { SimulatedNode } from "../../simulation-view.ts";
import { serverText as text } from "../../simulation.text.ts";
import type { OpenSimulation } from "../use-simulation.ts";
import { CheckedForm, Choices, type MoreChoice } from "./Choices.tsx";
import { ServerState } from "./ServerState.tsx";

type ServerProps = OpenSimulation & { readonly server: SimulatedNode };

export function ServerGroup(props: ServerProps) {
  const actions = useActions();
  const act = (action: Action): void => {
    // Select the server, so that it stays the target even if the action ends its leadership.
    actions.select(props.server.uuid);
    props.controls.act(action);
  };
  return <Choices choices={serverChoices(props)} controls={{ act }} />;
}

export function serverChoices(props: ServerProps): readonly MoreChoice[] {
  const { id: node, status } = props.server;
  return [
    { ...text.state, form: <ServerState /> },
    status === "paused"
      ? { ...actionText.thaw, id: "pause", action: { type: "resume", node } }
      : { ...actionText.freeze, id: "pause", action: { type: "pause", node } },
    { ...actionText.lead, action: { type: "transfer-leadership", node } },
    { ...text.read, form: <RequestForm {...props} type="read" /> },
    { ...text.write, form: <RequestForm {...props} type="write" /> },
    { ...text.compact, action: { type: "compact", node } },
    { ...text.clock, form: <ClockSpeed {...props} />, needs: "clock-speed" },
    { ...text.remove, action: { type: "remove-node", node } },
    { ...text.wipe, action: { type: "wipe-disk", node } },
  ];
}

function RequestForm({ server, controls, type }: ServerProps & { type: "read" | "write" }) {
  const fields = type === "read" ? (["key"] as const) : (["key", "value"] as const);
  return (
    <CheckedForm
      submit={text.send[type](server.name)}
      check={(typed) => checkAction({ type, node: server.id, ...typed })}
      onChecked={(action) => controls.act(action)}
    >
      {fields.map((name) => (
        <label key={name} className="setting">
          {text[name]}
          <input name={name} className="field mono" defaultValue={name === "key" ? "x" : "new"} />
        </label>
      ))}
    </CheckedForm>
  );
}

function ClockSpeed({ server: { id, clockSpeed }, controls }: ServerProps) {
  // A link may have set a speed that the list lacks.
  const speeds = { [clockSpeed]: `× ${clockSpeed / 1_000}`, ...text.clockSpeeds };
  return (
    <label className="setting">
      {text.clockSpeed}
      <Select
        value={clockSpeed}
        options={Object.entries(speeds)}
        onChoice={(speed) => controls.act({ type: "clock-speed", node: id, speed: Number(speed) })}
      />
    </label>
  );
}
