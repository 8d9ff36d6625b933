import type { ComponentType, PropsWithChildren } from 'react';
import { type FeatureSlotProps, getFeatures, type PaneProps, useFeatures, useHasStarted } from '../store/feature.ts';
import { LoadingPlaceholder } from './error-boundary.tsx';
import { isLazy } from './lazy-component.ts';

/** Renders the components that the features contribute to the slot named by `at`, or its children if none does. */
export function FeatureSlot<P extends keyof FeatureSlotProps>({
  at,
  ...slotProps
}: { readonly at: P } & FeatureSlotProps[P]) {
  // `FeatureSlotProps` pairs each slot with its props, but TypeScript cannot correlate the two through the type parameter.
  const components = useFeatures().flatMap(({ slots }) => (slots?.[at] as ComponentType<object> | undefined) ?? []);
  if (components.length === 0) return <>{(slotProps as PropsWithChildren).children}</>;

  // biome-ignore lint/suspicious/noArrayIndexKey: the list of features never changes
  return components.map((Component, index) => <Component key={index} {...slotProps} />);
}

/** Loads a slot's lazy components, so that they appear in its first render. Failed loads are retried on render. */
export async function preloadSlot(at: keyof FeatureSlotProps): Promise<void> {
  const components = getFeatures().map(({ slots }): object | undefined => slots?.[at]);
  await Promise.allSettled(components.filter(isLazy).map(({ code }) => code.preload()));
}

/** Renders the pane `id` of the feature that owns it, and a placeholder until the features have loaded. */
export function FeaturePane<P extends keyof PaneProps>({ id, ...paneProps }: { readonly id: P } & PaneProps[P]) {
  const features = useFeatures();
  if (!useHasStarted()) return <LoadingPlaceholder />;

  const Pane = features.find(({ panes }) => panes?.[id])?.panes?.[id] as ComponentType<object> | undefined;
  return Pane && <Pane {...paneProps} />;
}
