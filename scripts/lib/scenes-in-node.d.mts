import type { LoadHookSync, ResolveHookSync } from 'node:module';

export const resolve: ResolveHookSync;
export const load: LoadHookSync;
