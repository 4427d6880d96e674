/** Texts of the alarms' settings. */
export const alarmSettingsText = {
  name: "Alarm settings",
  title: "Alarm settings",
  threshold: "Alert me when there is no leader for",
  seconds: "s",
  save: "Save",
  resetToLearned: "Use the suggestion",
  isLearned: (ms: number) => `Suggested for this cluster: ${ms / 1_000} s.`,
  isChosen: (learnedMs: number) =>
    `You chose this. Suggested for this cluster: ${learnedMs / 1_000} s.`,
  notification: "Desktop notification",
  sound: "Sound",
  notificationsBlocked: "Notifications are blocked in your browser's settings for this site.",
  notificationsNeedHttps:
    "Browsers show notifications only for pages from https:// or from this machine " +
    "(http://localhost). The sound works here, too.",
};
