import { parseQuery, type Query } from './compile.ts';
import type { QueryServers } from './server-names.ts';
import { parseQuerySyntax, type QueryNode } from './syntax.ts';

/** Lists the values that a condition reads, each once: for `A.commitIndex > B.commitIndex + 1`, the two indexes. */
export function listOperands({ source }: Query, servers: QueryServers): Query[] {
  const root = parseQuerySyntax(source).node;
  const operands = new Map<string, Query>();
  const parse = (text: string): Query[] => {
    const parsed = parseQuery(text, servers);
    return 'query' in parsed ? [parsed.query] : [];
  };

  for (const node of listLeaves(root)) {
    if (node === root) continue;

    const text = source.slice(node.at, node.at + node.length).replace(/^\((.*)\)$/, '$1');
    // Logs are compared by their last entries.
    const logEnd = [...parse(`${text}.lastIndex`), ...parse(`${text}.lastTerm`)];
    for (const query of logEnd.length > 0 ? logEnd : parse(text)) {
      const isServerName = node.type === 'name' && query.kind === 'any';
      if (!isServerName) operands.set(query.source, query);
    }
  }
  return [...operands.values()];
}

function listLeaves(node: QueryNode): QueryNode[] {
  if (node.type === 'literal') return [];
  if (node.type === 'call' && node.name === 'changed') return [node.argument];
  if (node.type === 'not' || node.type === 'minus') return listLeaves(node.of);
  return 'left' in node ? [...listLeaves(node.left), ...listLeaves(node.right)] : [node];
}

/** Lists the fields inside `any(changed(field))` and the like, as the values of one server. */
export function listChangingFields({ source }: Query, servers: QueryServers, server: string): Query[] {
  return [...source.matchAll(/\bchanged\(([^()]+)\)/g)].flatMap(([, field]) => {
    const parsed = parseQuery(`${server}.${field}`, servers);
    return 'query' in parsed ? parsed.query : [];
  });
}
