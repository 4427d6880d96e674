/** The header of the page: what is going on now, the source, and buttons for the whole page. */
import { useState, type ReactNode } from "react";
import { headerText } from "./header.text.ts";
import { pageText } from "../ui/page.text.ts";
import { useActions, useAppStore } from "../ui/page/index.ts";
import { Button, Icon, Logo } from "../ui/controls/index.ts";
import { MoreMenu } from "./MoreMenu.tsx";
import { RefusalsButton } from "./RefusalsButton.tsx";
import { Status } from "./Status.tsx";
import type { StageControls } from "#viewer/app/graph/index.ts";
import { HostField } from "./HostField.tsx";
import { isDemo, sourceTitle } from "../store/session-title.ts";
import { originKind } from "./source-items.ts";
import { LocalExporterOffer } from "../demo/DemoButtons.tsx";
import { forgetOperatorView } from "../browser/index.ts";
import { takeFocus } from "../ui/take-focus.ts";
import { type OverflowAction, OverflowButton } from "../ui/OverflowButton.tsx";
import type { StatusLine } from "../ui/status/index.ts";
import { hasLiveLink } from "../share/has-live-link.ts";
import { lazyPart } from "../ui/lazy-part.tsx";
import { useIsProjected } from "../ui/projector.ts";

const AlarmSettingsDialog = lazyPart(
  async () => (await import("../incidents/alarms/AlarmSettingsDialog.tsx")).AlarmSettingsDialog,
);
const LiveLinkDialog = lazyPart(async () => (await import("../share/LiveLink.tsx")).LiveLinkDialog);

export function Header(props: {
  /** The status line of the drawn moment, and that of the true one. */
  line: StatusLine;
  trueLine: StatusLine;
  stage: StageControls | undefined;
  /** Extra controls, shown after the status. */
  tools: ReactNode;
  onSource: () => void;
  onHelp: () => void;
}) {
  const actions = useActions();
  const stageOnly = useAppStore((state) => state.stageOnly);
  const isSharing = useAppStore((state) => state.isSharing);
  const isPrinted = useAppStore((state) => state.session?.name.isPrinted);
  const showsDemo = useAppStore(isDemo);
  const isLive = useAppStore((state) => hasLiveLink(state.session));
  const offersLiveLink = useIsProjected() && isLive;
  const [dialog, setDialog] = useState<"alarms" | "live-link" | undefined>(undefined);
  const close = (): void => setDialog(undefined);

  const learn: OverflowAction = {
    id: "learn",
    label: headerText.learn,
    onChoose: () => actions.setListingLessons(true),
  };

  const liveLink: OverflowAction = {
    id: "live-link",
    label: headerText.liveLink,
    onChoose: () => setDialog("live-link"),
  };

  const share: OverflowAction = {
    id: "share",
    label: headerText.share,
    onChoose: () => actions.setSharing(!isSharing),
  };

  return (
    <header className={`header line${stageOnly ? " header-bare" : ""}`}>
      <h1 className={stageOnly ? "hidden" : "brand line"}>
        <Logo />
        <span translate="no">{pageText.name}</span>
      </h1>
      {!stageOnly && <HostField line={props.line} onSource={props.onSource} />}
      <Status line={props.line} trueLine={props.trueLine} isAlone={stageOnly} />
      {props.tools}
      {isPrinted && !stageOnly && <OwnRaftButton />}
      {stageOnly ? (
        <div className="header-end line">
          <span className="header-source line">
            <SourceName />
          </span>
          <Button className="button" onClick={() => actions.setStageOnly(false)}>
            <Icon name="shrink" />
            <span className="show-panels">
              {headerText.showPanels} <kbd translate="no">Esc</kbd>
            </span>
          </Button>
        </div>
      ) : (
        <div className="header-end line">
          <RefusalsButton />
          {showsDemo && <LocalExporterOffer />}
          <OverflowButton className="button header-learn" action={learn} />
          {offersLiveLink && <OverflowButton className="button header-share" action={liveLink} />}
          <OverflowButton
            className="button header-share"
            aria-expanded={isSharing}
            action={share}
          />
          <MoreMenu
            stage={props.stage}
            onHelp={props.onHelp}
            onAlarms={() => setDialog("alarms")}
          />
        </div>
      )}
      {dialog === "alarms" && <AlarmSettingsDialog onClose={close} />}
      {dialog === "live-link" && <LiveLinkDialog onClose={close} />}
    </header>
  );
}

/** Shows the source's title, and the kind of system that its stream names, such as “simulation”. */
function SourceName() {
  const title = useAppStore(sourceTitle);
  const kind = useAppStore(originKind);
  const isAddress = useAppStore((state) => state.session?.name.type === "live");

  return (
    <>
      <bdi
        translate={isAddress ? "no" : undefined}
        className={isAddress ? "mono ellipsis" : "header-title"}
      >
        {title}
      </bdi>{" "}
      {kind !== "" && <bdi className="muted small ellipsis">{kind}</bdi>}
    </>
  );
}

/** Leads from the operator's view of a student's test back to the test's own screen. */
function OwnRaftButton() {
  const actions = useActions();
  const leave = (): void => {
    forgetOperatorView();
    actions.setSharing(false);
    actions.setOperatorView(false);
  };

  return (
    <OverflowButton
      className="button to-playground"
      ref={takeFocus}
      action={{ id: "back", label: "Back to the test", onChoose: leave }}
    />
  );
}
