/** Texts of the dialog that asks for the link with the server's token. */
export const accessText = {
  first: {
    title: "You need the full link",
    why: "This cluster is private. The full link contains a token, which is missing here or out of date.",
  },
  again: {
    title: "You need the new link",
    why: "The server has restarted with another token. Paste the new link to go on with this session.",
  },
  where: {
    command: "Raftglass printed the link in its terminal. If somebody else started it, ask them.",
    daemon: "Ask whoever runs this cluster for the link or the token.",
  },
  field: "Link or token",
  submit: "Open",
  problems: {
    "no-token": "That link has no token. The whole link has “token=” in it.",
    refused: "The server refuses that token. Is it from an earlier start?",
    "no-answer": "The server doesn't answer. Is it still running?",
  },
  offer: { text: "The server has a new token.", label: "Enter the link" },
};
