export function extractCommit(commit: string): string;
export function bundleInFolder(folder: string, entry: string): string;
