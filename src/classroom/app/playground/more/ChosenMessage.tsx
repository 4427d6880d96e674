/** A message in flight: its fields, and buttons to drop or delay it. */
import { useEffect, useRef, useState } from "react";
import { moveFocus } from "#viewer/app/input/focus.ts";
import { since } from "#viewer/core/base/index.ts";
import { inMilliseconds } from "#classroom/core/simulation/index.ts";
import { STEPPER } from "#viewer/app/input/double-click.ts";
import { Button, IconButton, Select } from "#workbench/app/ui/controls/index.ts";
import { formatInstant, usePage } from "#workbench/app/ui/page/index.ts";
import { useIsOffered } from "../../exercises/index.ts";
import type { SimulatedMessage } from "../../simulation-view.ts";
import { messageText as text } from "../../simulation.text.ts";
import { rpcOf } from "#classroom/core/figure-2/index.ts";
import { messageFields, messageTitle, uuidOf } from "../../simulation/index.ts";
import { closeSide, playground, usePlayground } from "../playground-state.ts";
import { inspectMessage } from "../scene/inspect-message.ts";
import { FactList } from "./ServerState.tsx";
import { type OpenSimulation, simulatedName, useSimulation } from "../use-simulation.ts";

/** Shows the selected message, either alone in the side column or at the top of More. */
export function ChosenMessage() {
  const { store } = usePage();
  const open = useSimulation();
  const isAlone = usePlayground(({ side }) => side === "message");
  const chosen = open?.simulation.chosenMessage;
  const controls = open?.controls;
  const section = useRef<HTMLElement>(null);
  const [dropped, setDropped] = useState<number>();
  if (dropped !== undefined && dropped !== chosen) setDropped(undefined);

  const onDrop = (): void => {
    setDropped(chosen);
    moveFocus(section.current);
  };

  useEffect(() => {
    if (chosen !== undefined) moveFocus(section.current);
  }, [chosen]);

  useEffect(
    () =>
      playground.subscribe(
        ({ side }, before) => side !== before.side && controls?.chooseMessage(undefined),
      ),
    [controls],
  );

  if (open === undefined || (chosen === undefined && !isAlone)) return null;
  const { state } = open.simulation;
  const message = state.inFlight.find(({ id }) => id === chosen);
  const name = (id: number): string => simulatedName(state, uuidOf(id));
  const gone = dropped === undefined || open.simulation.refusal ? text.gone : text.dropped;
  const close = isAlone ? closeSide : () => controls?.chooseMessage(undefined);

  return (
    <section
      ref={section}
      className="more-form chosen-message"
      aria-label={text.label}
      tabIndex={-1}
    >
      <div className="line">
        <h2 aria-live="polite">{message ? messageTitle(message.body, name) : text.title}</h2>
        {state.inFlight.some(({ id }) => id !== chosen) && (
          <Button
            className="button quiet"
            onClick={() => inspectMessage(store.getState())}
            {...STEPPER}
          >
            {text.next}
          </Button>
        )}
        <IconButton icon="close" label={text.close} onClick={close} />
      </div>
      {message === undefined ? (
        <p>{chosen === undefined ? text.inFlight(state.inFlight.length, Infinity) : gone}</p>
      ) : (
        <>
          <Buttons {...open} message={message} onDrop={onDrop} />
          <FactList facts={messageFields(message.body, name)} />
          <FactList
            facts={[
              [text.kind, rpcOf(message.body)],
              [text.sent, formatInstant(message.sentAt)],
              [
                text.arrives,
                text.arrival(message.arrivesAt, Math.max(0, since(state.at, message.arrivesAt))),
              ],
            ]}
          />
        </>
      )}
    </section>
  );
}

function Buttons(props: OpenSimulation & { message: SimulatedMessage; onDrop: () => void }) {
  const { simulation, controls } = props;
  const { id } = props.message;
  const isOffered = useIsOffered();
  const { heartbeat, election, latency } = simulation.state.setup.pace;
  const delays = [...new Set([latency, heartbeat, election])];
  const [by, setBy] = useState(heartbeat);

  const drop = (): void => {
    controls.act({ type: "drop-message", id });
    props.onDrop();
  };

  return (
    <div className="buttons">
      {isOffered("drop-message") && <Button onClick={drop}>{text.drop}</Button>}
      {isOffered("delay-message") && (
        <>
          <Button onClick={() => controls.act({ type: "delay-message", id, by })}>
            {text.delay}
          </Button>
          <Select
            aria-label={text.delayLabel}
            value={by}
            onChoice={(delay) => setBy(Number(delay))}
            options={delays.map((delay) => [delay, text.milliseconds(inMilliseconds(delay))])}
          />
        </>
      )}
    </div>
  );
}
