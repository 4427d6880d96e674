/** The source's name, and a menu to change or leave it. */
import { headerText } from "./header.text.ts";
import { MenuButton } from "../parts/menu/MenuButton.tsx";
import { usePage, useView } from "../parts/page/index.ts";
import { Icon } from "../parts/controls/index.ts";
import { originKind, originTitle, sourceGroups, sourceTitle } from "./source-items.ts";

export function SourceMenu({ onSource }: { onSource: () => void }) {
  const { view, actions } = usePage();
  const title = useView(sourceTitle);
  return (
    <MenuButton
      name={headerText.source.menu(title)}
      title={originTitle(view.getState())}
      className="button quiet header-source"
      groups={() => sourceGroups(view.getState(), actions, onSource)}
    >
      <SourceName />
      <Icon name="down" />
    </MenuButton>
  );
}

/** A live source may be a simulation: then its stream says so. */
export function SourceName() {
  const title = useView(sourceTitle);
  const kind = useView(originKind);
  const isAddress = useView((view) => view.session?.name.type === "live");
  return (
    <>
      <bdi className={isAddress ? "mono ellipsis" : "header-title"}>{title}</bdi>
      {kind !== "" && <bdi className="muted small ellipsis">{kind}</bdi>}
    </>
  );
}
