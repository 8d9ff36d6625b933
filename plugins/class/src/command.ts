import { existsSync } from 'node:fs';
import { createServer } from 'node:http';
import { isIP } from 'node:net';
import { networkInterfaces } from 'node:os';
import { listen } from '#package/cli/http.ts';
import { type CliIo, ExitCode, printDiagnostics } from '#package/cli/io.ts';
import { buildScenarioHash, DEFAULT_PORT, openInBrowser } from '#package/cli/page.ts';
import {
  getFileArgument,
  parseArguments,
  parsePortOption,
  type Subcommand,
  UsageError,
} from '#package/cli/subcommand.ts';
import { restoreLecture } from '#scenario/library/playlist.ts';
import { encodeListLink } from '#scenario/links/link.ts';
import { formatSceneLink, type LinkViewOptions } from '#scenario/links/scene-link.ts';
import type { Scenario } from '#scenario/types.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { ClassRegistry } from './command/class-registry.ts';
import { createLocalhostListener, createPublicListener } from './command/server.ts';

const DEFAULT_PHONE_PORT = 4176;
const ALL_INTERFACES = '0.0.0.0';
const MIN_PASSWORD_LENGTH = 12;
const CLEANUP_INTERVAL_MS = 30_000;
/** Incomplete requests are dropped after these timeouts, so that half-open connections do not pile up. */
const SERVER_TIMEOUTS = { headersTimeout: 10_000, requestTimeout: 15_000, connectionsCheckingInterval: 5_000 };

interface ClassArguments {
  readonly host: string;
  readonly port: number;
  readonly pagePort: number | null;
  readonly address: string | null;
  readonly home: string | null;
  readonly folder: string | null;
  readonly opensBrowser: boolean;
}

export const classCliCommand: Subcommand = {
  name: 'class',
  help: `raftlight class [FILE]                 opens the page and lets students answer on their phones
    --port N         the port that phones connect to (default: ${DEFAULT_PHONE_PORT})
    --host IP        listens for phones on this address only (default: all interfaces)
    --address URL    the address shown to students, if the server is behind a proxy
    --home URL       a public copy of the page, for the links that students take home
    --page-port N    serves your own page on this port, on localhost only
    --page FOLDER    the built page; in a checkout, dist
    --no-open        prints the URL without opening a browser
    If RAFTLIGHT_PASSWORD is set, lecturers on other machines can open the page at /lecture/.`,
  parse: (argv, note) => {
    const text = { type: 'string' } as const;
    const flag = { type: 'boolean' } as const;
    const { values, positionals } = parseArguments(
      argv,
      {
        port: text,
        host: text,
        address: text,
        home: text,
        'page-port': text,
        page: text,
        'no-open': flag,
        strict: flag,
      },
      note,
    );

    const { host = ALL_INTERFACES } = values;
    if (isIP(host) === 0) throw new UsageError(`--host: expected an address such as 192.168.1.20, found "${host}"`);
    const args: ClassArguments = {
      host,
      port: parsePortOption('--port', values.port) ?? DEFAULT_PHONE_PORT,
      pagePort: parsePortOption('--page-port', values['page-port']),
      address: readAddress('--address', values.address)?.replace(/\/?$/, '/') ?? null,
      home: readAddress('--home', values.home),
      folder: values.page ?? null,
      opensBrowser: values['no-open'] !== true,
    };

    if (positionals.length === 0) return { file: null, execute: (io) => serveClasses(args, FIRST_HASH, io) };
    const strict = values.strict === true;
    return {
      file: getFileArgument(positionals),
      strict,
      linkParts: ['playlist', 'language', 'theme'],
      execute: async (io, scenario, link) => serveClasses(args, await buildClassHash(scenario, link?.view), io),
    };
  },
};

const CLASS_VIEW = { panels: ['class'] };
const FIRST_HASH = formatSceneLink({ scene: 'first-election', variant: null, position: null, view: CLASS_VIEW });

/** Returns the link that opens the class dialog over a scenario or, if a link has a playlist, over its first scene. */
export function buildClassHash(scenario: Scenario, { list, language, theme }: LinkViewOptions = {}): Promise<string> {
  const view = { ...CLASS_VIEW, ...(language !== undefined && { language }), ...(theme && { theme }) };
  return list === undefined
    ? buildScenarioHash(scenario, view)
    : encodeListLink({ ...restoreLecture(list), index: 0, position: null, view }, deflateCompression);
}

function readAddress(option: string, text: string | undefined): string | null {
  if (text === undefined || /^https?:\/\/[^?#\s]+$/.test(text)) return text ?? null;
  throw new UsageError(`${option}: expected an address such as https://example.org/raft/, found "${text}"`);
}

/** Matches the names of virtual network interfaces (containers, VMs, VPNs), which phones are unlikely to reach. */
const VIRTUAL_INTERFACE = /^(docker|br-|veth|virbr|vmnet|vbox|vEthernet|utun|tun|tap|wg|tailscale|bridge)/i;

/** Returns the URLs at which phones may reach a server bound to `host`, the most likely one first. */
export function listServerUrls(host: string, port: number, networks = networkInterfaces): string[] {
  const toUrl = (ip: string): string => `http://${isIP(ip) === 6 ? `[${ip}]` : ip}:${port}/`;
  if (host !== ALL_INTERFACES && host !== '::') return [toUrl(host)];
  return Object.entries(networks())
    .sort(([a], [b]) => Number(VIRTUAL_INTERFACE.test(a)) - Number(VIRTUAL_INTERFACE.test(b)))
    .flatMap(([, addresses = []]) => addresses)
    .filter(({ family, internal }) => family === 'IPv4' && !internal)
    .map(({ address }) => toUrl(address));
}

/** Formats the startup message, which is the only output of the running server. */
export function formatStartupMessage(
  lecturerUrl: string,
  host: string,
  port: number,
  addresses: readonly string[],
  allowsRemoteLecturers: boolean,
): string {
  const where =
    host === ALL_INTERFACES || host === '::' ? `${host}, which means every network interface on this machine` : host;
  return [
    `Your page is at ${lecturerUrl} and listens on 127.0.0.1 only.`,
    `For phones it listens on port ${port} of ${where}.`,
    addresses.length === 0 ? 'This machine is not on a network yet.' : `Phones open ${addresses.join(' or ')}`,
    ...(allowsRemoteLecturers ? ['Lecturers add lecture/open to that address and enter the password.'] : []),
    'A lecture from another address or port will not appear here. Save a backup there, and open it under Teach.',
    'Nothing is written to disk. Press Ctrl+C to stop.\n',
  ].join('\n');
}

async function serveClasses(args: ClassArguments, hash: string, io: CliIo): Promise<ExitCode> {
  const { host, pagePort, address } = args;
  const refuse = (message: string): ExitCode => {
    printDiagnostics([message], io);
    return ExitCode.badInput;
  };

  const folder = args.folder ?? io.pageFolder ?? 'dist';
  if (!existsSync(`${folder}/assets`)) {
    return refuse(`--page: the built page is not in ${folder}; in a checkout, run "npm run build" first`);
  }
  const password = process.env['RAFTLIGHT_PASSWORD'] ?? null;
  if (password !== null && password.length < MIN_PASSWORD_LENGTH) {
    return refuse(`RAFTLIGHT_PASSWORD: expected at least ${MIN_PASSWORD_LENGTH} characters, found ${password.length}`);
  }

  const classes = new ClassRegistry(Date.now, args.home);
  // Looked up on every call, because a laptop changes networks between the office and the lecture hall.
  const addresses = (): string[] => (address === null ? listServerUrls(host, port ?? 0) : [address]);
  const options = { classes, folder, hash, addresses, password };
  const publicServer = createServer(SERVER_TIMEOUTS, createPublicListener(options));
  const localServer = createServer(SERVER_TIMEOUTS, createLocalhostListener(options));

  const port = await listen(publicServer, args.port, false, host);
  if (port === null)
    return refuse(`--port: ${host} cannot listen on port ${args.port}; try a different port or --host`);
  const localPort = await listen(localServer, pagePort ?? DEFAULT_PORT, pagePort === null);
  if (localPort === null) {
    publicServer.close();
    return refuse(`--page-port: port ${pagePort} is in use or not allowed; try a different one`);
  }

  const page = `http://127.0.0.1:${localPort}/open`;
  io.out(formatStartupMessage(page, host, port, addresses(), password !== null));
  if (args.opensBrowser) openInBrowser(page);

  setInterval(() => classes.evictIdle(), CLEANUP_INTERVAL_MS).unref();
  await new Promise((resolve) => publicServer.on('close', resolve));
  return ExitCode.ok;
}
