/** The keys and values in the selected node's state machine. */
import { actionsText, logsText } from "../../simulation.text.ts";
import { displayText } from "../../../../core/base/index.ts";
import type { SimulationState } from "../../simulation-view.ts";
import { useSelectedNode } from "../use-simulation.ts";

const KEY_LIMIT = 50;
const TEXT_LENGTH = 64;

export function KeyValues({ state }: { state: SimulationState }) {
  const node = useSelectedNode(state);
  return (
    <section className="section">
      <h2>
        {logsText.stored}{" "}
        {node !== undefined && (
          <>
            {logsText.storedAt} <bdi>{node.name}</bdi>
          </>
        )}
      </h2>
      {node === undefined && <p className="hint">{logsText.selectForStored}</p>}
      {node?.keys.length === 0 && <p className="hint">{logsText.nothingStored}</p>}
      {node !== undefined && node.keys.length > 0 && (
        <table className="figures">
          <caption className="hidden">{logsText.storedCaption(node.name)}</caption>
          <thead>
            <tr>
              <th scope="col">{actionsText.key}</th>
              <th scope="col">{actionsText.value}</th>
            </tr>
          </thead>
          <tbody>
            {node.keys.slice(0, KEY_LIMIT).map(({ key, value }) => (
              <tr key={key}>
                <th scope="row">
                  <bdi className="mono">{displayText(key, TEXT_LENGTH)}</bdi>
                </th>
                <td>
                  <bdi className="mono wrap">{displayText(value, TEXT_LENGTH)}</bdi>
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </section>
  );
}
