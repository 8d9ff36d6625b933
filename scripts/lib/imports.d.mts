export function resolveImport(importer: string, specifier: string): string | null;
export function listImports(importer: string, source: string): string[];
