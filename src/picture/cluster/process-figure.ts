import type { ClusterHost } from '#engine/cluster/types.ts';
import { getProtocolFormatters } from '#texts/protocols/formatters.ts';
import { withMeaning } from '../marks/mark.ts';
import type { Meaning } from '../marks/meaning.ts';
import { isVacant, VACANT_SCALE } from './cluster.ts';
import {
  type ClusterDrawContext,
  drawServerDisc,
  fitsBelowServerName,
  type HostFigure,
  type ServerDiscStyle,
} from './hosts.ts';

function getDiscStyle(host: ClusterHost, isOutside: boolean, running: ServerDiscStyle): ServerDiscStyle {
  if (!host.up) return 'down';
  return isOutside ? 'outside' : running;
}

function getProcessMeaning(host: ClusterHost, isOutside: boolean, leads: boolean): Meaning {
  const server = host.address;
  if (!host.up) return { kind: 'crashed', server };
  if (isOutside) return { kind: 'vacantPosition', server };
  return { kind: leads ? 'coordinator' : 'process', server };
}

/** Draws a process of a small protocol. A summary that does not fit inside the disc is returned in `beside`. */
export function buildProcessFigure(host: ClusterHost, { layout, spec, name, texts }: ClusterDrawContext): HostFigure {
  const { address, up, paused, state } = host;
  const { common, protocols } = texts;
  const { values, leads } = state.kind === 'process' ? state : { values: {}, leads: false };
  const { promised = 0, phase = 'idle' } = values as { readonly promised?: number; readonly phase?: string };

  const summary = up ? getProtocolFormatters().summarizeProcessState(values, leads, { name, texts }) : protocols.down;
  const status = [summary, paused ? protocols.paused : ''].filter(Boolean).join(common.signs.part);

  // In Paxos, the promised proposal number takes the role of the term.
  const paxosRole = phase === 'idle' ? 'follower' : 'candidate';
  const nonLeaderStyle = promised === 0 ? 'plain' : paxosRole;
  const isOutside = isVacant(host, spec);
  const disc = getDiscStyle(host, isOutside, leads ? 'leader' : nonLeaderStyle);
  const scale = isOutside ? VACANT_SCALE : layout.ring.scale;

  const hasAttempt = up && promised > 0;
  const isInside = !hasAttempt && summary !== '' && fitsBelowServerName(summary, scale);
  const below: string[] = [];
  if (hasAttempt) below.push(texts.notes.attempt(promised), String(promised));
  if (isInside) below.push(summary);

  return {
    label: [name(address), status].filter(Boolean).join(common.signs.colon),
    disc,
    marks: withMeaning(
      getProcessMeaning(host, isOutside, leads),
      drawServerDisc({ disc, term: promised, name: name(address), below }, scale),
    ),
    beside: isInside ? '' : summary,
  };
}
