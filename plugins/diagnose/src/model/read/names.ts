import { getOrCreate, type LoggedServerIdentity, type ServerKey } from '../recording.ts';
import type { LogStream } from './log-stream.ts';

interface KnownServer {
  name: string | null;
  readonly addresses: Set<string>;
  hasLog: boolean;
  logSpanUs: readonly [fromUs: number, toUs: number] | null;
  steadyUs?: number;
}

/** Matches IDs that are meaningless to people: a UUID or etcd's hexadecimal hash. */
const OPAQUE_ID = /^[0-9a-f]{12,16}$|^[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;

const WILDCARD_ADDRESS = /^(?:https?:\/\/)?(?:(?:\[::\]|0\.0\.0\.0)(?::\d+)?|:\d+)\/?$/;

/** Whether an address means "all interfaces", such as `[::]:8300`. Many servers can have it, so it identifies none. */
export function isWildcardAddress(address: string): boolean {
  return WILDCARD_ADDRESS.test(address);
}

/**
 * Resolves server identities. Logs refer to a server by its ID in one line, its address in another and its name in a
 * third.
 */
export class ServerNameResolver {
  private readonly known = new Map<ServerKey, KnownServer>();
  private readonly idByAddress = new Map<string, string>();
  private readonly nameByAddress = new Map<string, string>();
  private readonly addressByName = new Map<string, string>();
  /** The server of each origin (machine, pod or file). Null if several servers share an origin name. */
  private readonly origins = new Map<string, string | null>();

  /** Records the name or address of a server ID. A new member may take over the address of a removed one. */
  registerId(id: string, details: { readonly name?: string; readonly address?: string }): void {
    const server = this.entry(id);
    if (details.name !== undefined && details.name !== '') server.name = details.name;
    if (details.address === undefined || details.address === '') return;
    const address = stripUrl(details.address);
    server.addresses.add(address);
    if (address !== id) this.idByAddress.set(address, id);
  }

  /** Records the name of the server at an address, when its ID is unknown. */
  registerAddress(address: string, name: string): void {
    this.nameByAddress.set(stripUrl(address), name);
    this.addressByName.set(name, stripUrl(address));
  }

  /**
   * Records the machine, pod or file that a server's log comes from. `logs` is the total number of logs. If there is
   * only one, its origin is used only if it looks like a server name, such as `node1`.
   */
  registerOrigin(server: string, origin: string, logs: number): void {
    const isName = logs > 1 || /^[a-z][\w.-]*\d$/i.test(origin);
    if (isName)
      this.origins.set(origin, this.origins.has(origin) && this.origins.get(origin) !== server ? null : server);
  }

  /** Guesses the server of a log that does not name its author. The machine, pod or file is usually named after it. */
  guessServerFromOrigin(origin: string): string {
    const toWords = (text: string): string => ` ${text.replace(/[\W_]+/g, ' ')} `;
    const isIn = (name: string): boolean => !origin.includes(' ') && toWords(origin).includes(toWords(name));
    const server =
      this.origins.get(origin) ??
      [...this.known].find(([key, identity]) => isIn(identity.name ?? this.getLabel(key, identity)))?.[0];
    return server ?? origin;
  }

  /** Returns the key of the server with this ID, address or name, registering it if it is new. */
  resolveKey(written: string): ServerKey {
    const isKnown = this.idByAddress.has(written) || this.known.has(written);
    const idOrAddress = isKnown ? written : (this.addressByName.get(written) ?? this.origins.get(written) ?? written);
    const key = this.idByAddress.get(idOrAddress) ?? idOrAddress;
    this.entry(key);
    return key;
  }

  /** Records that the server has a log covering this time span. `span` is null if the log has no timestamps. */
  registerLog(key: ServerKey, span: Pick<LogStream, 'fromUs' | 'toUs' | 'steadyUs'> | null): void {
    const server = this.entry(key);
    server.hasLog = true;
    if (span === null) return;
    const [fromUs, toUs] = server.logSpanUs ?? [Infinity, -Infinity];
    server.logSpanUs = [Math.min(fromUs, span.fromUs), Math.max(toUs, span.toUs)];
    server.steadyUs = Math.max(server.steadyUs ?? span.fromUs, span.steadyUs);
  }

  /** Returns all servers, sorted by label. */
  list(): LoggedServerIdentity[] {
    const servers = [...this.known].filter(([key]) => !this.idByAddress.has(key));
    const named = servers.map(([key, server]) => ({ key, ...server, label: this.getLabel(key, server) }));
    const labelCounts = new Map<string, number>();
    for (const { label } of named) labelCounts.set(label, (labelCounts.get(label) ?? 0) + 1);
    named.sort((a, b) => (sortKey(a.label) < sortKey(b.label) ? -1 : 1));
    return named.map(({ key, label, addresses, name: _, ...log }) => ({
      key,
      label: label !== key && (labelCounts.get(label) ?? 0) > 1 ? `${label} (${key})` : label,
      addresses: [...addresses],
      ...log,
    }));
  }

  private getLabel(key: ServerKey, { name, addresses }: KnownServer): string {
    if (name !== null) return name;
    const candidates = addresses.size === 0 ? [key] : [...addresses];
    const named = candidates.find((address) => this.nameByAddress.has(address));
    if (named !== undefined) return this.nameByAddress.get(named) ?? key;
    if (!OPAQUE_ID.test(key) && !/\d:\d+$/.test(key)) return key;
    const [origin] = [...this.origins].find(([, server]) => server === key || addresses.has(server ?? '')) ?? [];
    return origin ?? candidates.at(-1) ?? key;
  }

  private entry(key: ServerKey): KnownServer {
    return getOrCreate(this.known, key, () => ({ name: null, addresses: new Set(), hasLog: false, logSpanUs: null }));
  }
}

/** Returns a key for natural sorting, so that `n2` comes before `n10`. */
function sortKey(label: string): string {
  return label.replace(/\d+/g, (digits) => digits.padStart(12, '0'));
}

function stripUrl(address: string): string {
  return address.replace(/^https?:\/\//, '').replace(/\/$/, '');
}
