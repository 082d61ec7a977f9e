/** The image of every generated container that runs Node. `npm run update-node` writes its version. */
export const nodeImage = "node:26.15.1-slim";
