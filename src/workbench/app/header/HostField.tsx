/** The header's address bar: the connection, the hosts to watch, and a menu of other sources. */
import { useId, useState } from "react";
import { Icon, AddressField } from "../ui/controls/index.ts";
import { MenuButton } from "../ui/MenuButton.tsx";
import { usePage, useSampled, useAppStore } from "../ui/page/index.ts";
import { headerText } from "./header.text.ts";
import { listHosts, restoreTokens } from "./host-list.ts";
import { originKind, originTitle, sourceGroups } from "./source-items.ts";
import { sourceTitle } from "../store/session-title.ts";
import { Pill } from "./Status.tsx";
import type { StatusLine } from "../ui/status/index.ts";

const text = headerText.source;

export function HostField({ line, onSource }: { line: StatusLine; onSource: () => void }) {
  const { store, actions } = usePage();
  const title = useAppStore(sourceTitle);
  const kind = useAppStore(originKind);
  const tooltip = useAppStore(originTitle);
  const hosts = useSampled(listHosts, Object.is, undefined, ({ status }) => status);
  const isLive = hosts !== undefined;

  return (
    <div className="host-field line">
      <Pill line={line} />
      <HostInput shown={hosts ?? title} isLive={isLive} />
      {isLive && kind !== "" && <bdi className="host-kind muted small ellipsis">{kind}</bdi>}
      <MenuButton
        name={text.menu(`${title} ${kind}`.trim())}
        title={tooltip}
        className="icon-button"
        groups={() => sourceGroups(store.getState(), actions, onSource)}
      >
        <Icon name="down" />
      </MenuButton>
    </div>
  );
}

/** The text field for the hosts. `shown` is the open hosts, or the title of another source. */
function HostInput({ shown, isLive }: { shown: string; isLive: boolean }) {
  const { store, actions } = usePage();
  const [draft, setDraft] = useState<{ readonly typed: string; readonly error?: string }>();
  const errorId = useId();
  const { typed = shown, error } = draft ?? {};

  const connect = (): void => {
    // Opening the same hosts again would discard their history.
    if (typed === shown) {
      return isLive && store.getState().isLastKnown ? actions.retry() : undefined;
    }
    const refusal = actions.connect(restoreTokens(store.getState(), typed));
    setDraft(refusal === undefined ? undefined : { typed, error: refusal });
  };

  return (
    <>
      <AddressField
        className={isLive || draft !== undefined ? "mono" : undefined}
        enterKeyHint="go"
        placeholder={text.example}
        title={`${shown}\n${text.hint}`}
        aria-label={text.hosts}
        aria-invalid={error !== undefined}
        aria-describedby={error === undefined ? undefined : errorId}
        value={typed}
        onChange={({ target }) => setDraft({ typed: target.value })}
        onFocus={({ target }) => draft === undefined && target.select()}
        // Discard the typed text on blur, so that “Live” never stands beside a host that is not
        // watched. Keep it if the user only switched windows, perhaps to copy an address.
        onBlur={() => document.hasFocus() && setDraft(undefined)}
        onKeyDown={({ key }) => {
          if (key === "Enter") connect();
          if (key === "Escape") setDraft(undefined);
        }}
      />
      {error !== undefined && (
        <p id={errorId} className="host-error problem wrap" role="alert">
          {error}
        </p>
      )}
    </>
  );
}
