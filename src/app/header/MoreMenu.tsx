/** The menu ⋯: settings of the page, and whatever the header has no room for. */
import { useRef } from "react";
import { shortcutOf } from "../keys/key-table.ts";
import { PAGE_KEYS } from "../keys/keys.ts";
import type { Actions, Theme, View } from "../store/index.ts";
import { headerText } from "./header.text.ts";
import { MenuButton } from "../parts/menu/MenuButton.tsx";
import type { MenuGroup } from "../parts/menu/MenuList.tsx";
import { usePage } from "../parts/page/index.ts";
import { Icon } from "../parts/controls/index.ts";
import { sourceGroups } from "./source-items.ts";

const text = headerText.more;
const THEMES: readonly Theme[] = ["system", "light", "dark"];

interface MoreMenuProps {
  readonly onSource: () => void;
  readonly onHelp: () => void;
  readonly onAlarms: () => void;
}

export function MoreMenu(props: MoreMenuProps) {
  const { view, actions } = usePage();
  const place = useRef<HTMLSpanElement>(null);
  const groups = (): readonly MenuGroup[] => {
    const state = view.getState();
    const hidden = hiddenButtons(place.current?.closest("header"));
    const isSourceHidden = hidden.some((button) => button.matches(".header-source"));
    return [
      ...groupOf(hidden.filter((button) => !button.matches(".header-source"))),
      ...(isSourceHidden ? sourceGroups(state, actions, props.onSource) : []),
      ...pageGroups(state, actions, props),
    ];
  };
  return (
    <span ref={place}>
      <MenuButton name={text.name} title={text.name} className="icon-button" groups={groups}>
        <Icon name="more" />
      </MenuButton>
    </span>
  );
}

/** The buttons of the header that the style sheet hides, because the page is narrow. */
function hiddenButtons(header: HTMLElement | null | undefined): readonly HTMLButtonElement[] {
  const buttons = header?.querySelectorAll<HTMLButtonElement>(":scope button.button") ?? [];
  return [...buttons].filter((button) => !button.checkVisibility());
}

function groupOf(buttons: readonly HTMLButtonElement[]): readonly MenuGroup[] {
  if (buttons.length === 0) return [];
  const items = buttons.map((button) => {
    const label = button.textContent;
    return { id: label, label, onChoose: () => button.click() };
  });
  return [{ items }];
}

function pageGroups(view: View, actions: Actions, props: MoreMenuProps): readonly MenuGroup[] {
  const { theme, panelOpen, session } = view;
  return [
    {
      items: [
        {
          id: "stage-only",
          label: text.stageOnly,
          keys: shortcutOf(PAGE_KEYS, "toggleStageOnly"),
          onChoose: () => actions.setStageOnly(true),
        },
        {
          id: "panel",
          label: text.panel,
          isChecked: panelOpen,
          onChoose: () => actions.setPanelOpen(!panelOpen),
        },
      ],
    },
    {
      title: text.theme,
      items: THEMES.map((one) => ({
        id: one,
        label: text.themes[one],
        isChecked: one === theme,
        onChoose: () => actions.setTheme(one),
      })),
    },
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
