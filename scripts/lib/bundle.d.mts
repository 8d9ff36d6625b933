export function bundleForNode(entry: string): Promise<string>;
export function bundleForAnyEngine(entry: string): Promise<string>;
