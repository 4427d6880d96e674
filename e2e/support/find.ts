/** Finds elements as users do, by role and name: in the whole page, or in one part of it. */
import { type FrameLocator, type Locator, type Page } from "@playwright/test";
import { headerText } from "#workbench/app/header/header.text.ts";
import { timeText } from "#workbench/app/timeline/time.text.ts";
import { statusLineText } from "#workbench/app/ui/status/status-line.text.ts";

type Scope = Page | Locator | FrameLocator;

/** Which cluster or recording is open, and how fresh it is. */
export const source = (scope: Scope): Locator =>
  scope.getByRole("group", { name: headerText.source.name, exact: true });

/** The button that names the open exporter, recording or simulation. */
export const sourceMenu = (scope: Scope): Locator =>
  scope.getByRole("button", { name: /^Source: / });

/** Who leads, and how many more nodes may fail. */
export const health = (scope: Scope): Locator =>
  scope.getByRole("group", { name: statusLineText.health.name, exact: true });

/** The sentence above the picture, with its buttons. */
export const summary = (scope: Scope): Locator =>
  scope.getByRole("region", { name: "Summary", exact: true });

/** The instant in view. */
export const playhead = (scope: Scope): Locator =>
  scope.getByRole("status", { name: timeText.playhead, exact: true });

/** How fast time goes by: “2×”, backwards “−2×”. */
export const speedValue = (scope: Scope): Locator =>
  scope.getByRole("button", { name: /^Speed / }).getByText(/×$/);

/** Opens the menu of the strip of time, and chooses from it. */
export async function chooseFromTime(scope: Page, name: string | RegExp): Promise<void> {
  await scope.getByRole("button", { name: timeText.more }).click();
  const menu = scope.getByRole("menu", { name: timeText.more });
  await menu
    .getByRole("menuitem", { name })
    .or(menu.getByRole("menuitemcheckbox", { name }))
    .click();
}

export const playButton = (scope: Scope): Locator =>
  scope.getByRole("button", { name: /^(Play|Pause)( the simulation)?$/ });

/** The button that leads on in a lesson, whatever it says. */
export const lessonButton = (lesson: Locator): Locator => lesson.locator(".lesson-onward");

/** What is listed with that name: a fact of a node, of a message, of the protocol. */
export const fact = (scope: Page | Locator, name: string | RegExp): Locator =>
  scope.getByRole("term").filter({ hasText: name }).locator("xpath=following-sibling::dd");

/** Opens the menu ⋯ of the header, and chooses. */
export async function chooseInHeader(page: Page, item: string): Promise<void> {
  await page.getByRole("button", { name: headerText.more.name, exact: true }).click();
  const menu = page.getByRole("menu", { name: headerText.more.name, exact: true });
  await menu
    .getByRole("menuitem", { name: item })
    .or(menu.getByRole("menuitemcheckbox", { name: item }))
    .click();
}

/** Opens the dialog that changes the source. */
export async function changeSource(page: Page): Promise<void> {
  await sourceMenu(page).click();
  await page.getByRole("menuitem", { name: headerText.source.change }).click();
}

/** Chooses “Graph”, “Log” or “Sequence”. A phone has them in a menu. */
export async function chooseView(page: Page, name: string): Promise<void> {
  const views = page.getByRole("group", { name: "View", exact: true });
  if ((page.viewportSize()?.width ?? Infinity) > 600) {
    return views.getByRole("button", { name, exact: true }).click();
  }

  await views.getByRole("button", { name: "View" }).click();
  await page.getByRole("menuitemcheckbox", { name, exact: true }).click();
}
