/** The menu ⋯: settings of the page, and whatever the header has no room for. */
import { shortcutOf } from "#viewer/app/input/key-table.ts";
import { PAGE_KEYS } from "../keys/keys.ts";
import type { Actions, AppState, AppStore } from "../store/index.ts";
import type { StageControls } from "#viewer/app/graph/index.ts";
import { afreshText } from "../afresh/afresh.text.ts";
import { canStartAfresh, startAfresh } from "../afresh/start-afresh.ts";
import { headerText } from "./header.text.ts";
import { isVisible } from "../ui/is-visible.ts";
import { MenuButton } from "../ui/MenuButton.tsx";
import type { MenuGroup } from "../ui/MenuList.tsx";
import { usePage } from "../ui/page/index.ts";
import { Icon } from "../ui/controls/index.ts";
import { pictureText } from "../graph/picture.text.ts";
import { hiddenActions } from "../ui/OverflowButton.tsx";
import { projectorItem, themeGroup } from "./look-items.ts";
import { isProjected, toggleProjector } from "../ui/projector.ts";

const text = headerText.more;

interface MoreMenuProps {
  readonly stage: StageControls | undefined;
  readonly onHelp: () => void;
  readonly onAlarms: () => void;
}

export function MoreMenu(props: MoreMenuProps) {
  const { store, actions } = usePage();
  const groups = (): readonly MenuGroup[] => [
    ...overflowGroups(store),
    ...afreshGroups(store),
    ...zoomGroups(props.stage),
    ...pageGroups(store.getState(), actions, props),
  ];

  return (
    <span>
      <MenuButton name={text.name} title={text.name} className="icon-button" groups={groups}>
        <Icon name="more" />
      </MenuButton>
    </span>
  );
}

/** The actions whose own buttons have no room on a narrow page. */
function overflowGroups(store: AppStore): readonly MenuGroup[] {
  // These buttons also vanish with the part that they belong to, as in slow motion. Their actions
  // then don't apply.
  const parts: Readonly<Record<string, string>> = {
    incidents: isProjected() ? ".time" : ".demo-actions",
    timeline: ".time",
    legend: ".legend-row",
  };
  const items = hiddenActions(store).filter(({ id }) =>
    isVisible(document.querySelector(parts[id] ?? "body")),
  );
  return items.length === 0 ? [] : [{ items }];
}

function afreshGroups(store: AppStore): readonly MenuGroup[] {
  if (!canStartAfresh(store.getState())) return [];
  const { name, hint } = afreshText;
  return [{ items: [{ id: "afresh", label: name, hint, onChoose: () => startAfresh(store) }] }];
}

const ZOOM_STEP = 1.3;

function zoomGroups(stage: StageControls | undefined): readonly MenuGroup[] {
  const isShown = isVisible(document.getElementById("graph"));
  if (stage === undefined || !isShown) return [];
  const { zoom } = pictureText;
  const items = [
    { id: "in", label: zoom.in, keys: "+", onChoose: () => stage.zoomBy(ZOOM_STEP) },
    { id: "out", label: zoom.out, keys: "−", onChoose: () => stage.zoomBy(1 / ZOOM_STEP) },
    { id: "fit", label: zoom.all, keys: "0", hint: zoom.allHint, onChoose: () => stage.fit() },
  ];
  return [{ items }];
}

function pageGroups(state: AppState, actions: Actions, props: MoreMenuProps): readonly MenuGroup[] {
  const { theme, panelOpen, session } = state;
  return [
    {
      items: [
        {
          id: "stage-only",
          label: text.stageOnly,
          keys: shortcutOf(PAGE_KEYS, "toggleStageOnly"),
          onChoose: () => actions.setStageOnly(true),
        },
        projectorItem(toggleProjector),
        {
          id: "panel",
          label: text.panel,
          isChecked: panelOpen,
          onChoose: () => actions.setPanelOpen(!panelOpen),
        },
      ],
    },
    themeGroup(theme, actions),
    {
      items: [
        ...(session?.name.type === "live"
          ? [{ id: "alarms", label: text.alarms, onChoose: props.onAlarms }]
          : []),
        {
          id: "help",
          label: text.help,
          keys: shortcutOf(PAGE_KEYS, "openHelp"),
          onChoose: props.onHelp,
        },
      ],
    },
  ];
}
