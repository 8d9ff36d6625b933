import type { Translated } from '#texts/template.ts';
import type { messages as english } from '../en/index.ts';
import { clusterLogs } from './cluster-logs.ts';
import { logsWindow } from './cluster-logs-window.ts';
import { logFormat } from './log-format.ts';
import { ownRaft } from './own-raft.ts';

const own = { clusterLogs, logsWindow, logFormat, ownRaft };

export const messages = own satisfies Translated<typeof english, typeof own> as unknown as typeof english;
