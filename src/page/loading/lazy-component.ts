import { type ComponentType, createElement, type FunctionComponent, useEffect, useSyncExternalStore } from 'react';
import { type LazyModule, lazyModule, subscribeToLoads } from '#base/lazy-module.ts';
import { whenIdle } from '#scheduler/busy.ts';
import { pageState, unlessPageEnds } from '#scheduler/page-lifetime.ts';
import { type LoadableResource, loadWithRetry, useLoadFailures, withProgressBar } from '../store/resource-loading.ts';
import { ErrorBoundary, LoadErrorNotice, LoadingPlaceholder } from './error-boundary.tsx';

/**
 * Creates a component that loads its code on first render. If loading fails, a 'component' shows the error inline; for
 * other resources, src/page/shell/shell.tsx reports it.
 *
 * React's `lazy` is not used because `Suspense` delays already loaded content by 300 ms.
 */
export function lazyComponent<P extends object>(
  load: () => Promise<{ readonly default: ComponentType<P> }>,
  resource: LoadableResource = 'component',
  Fallback: ComponentType = LoadingPlaceholder,
): LazyComponent<P> {
  const code = lazyModule(load);
  const loadOnce = pageState(() => loadWithRetry(resource, code.load));

  const isInline = resource === 'component';
  const Loading = () => {
    useEffect(() => {
      const loading = loadOnce();
      if (isInline || resource === 'dialog') void withProgressBar(loading);
    }, []);
    const missing = useLoadFailures(({ resources }) => resources.get(code.load));
    return isInline && missing !== undefined ? createElement(LoadErrorNotice, missing) : createElement(Fallback);
  };

  const Lazy = (props: P) => {
    const loaded = useSyncExternalStore(subscribeToLoads, code.peek, code.peek);
    const content = loaded === null ? createElement(Loading) : createElement(loaded.default, props);
    return createElement(ErrorBoundary, { isInline }, content);
  };

  return Object.assign(Lazy, { code });
}

type LazyComponent<P> = FunctionComponent<P> & { readonly code: LazyModule<unknown> };

export function isLazy(component: object | undefined): component is LazyComponent<never> {
  return component !== undefined && 'code' in component;
}

const preloaded: LazyModule<unknown>[] = [];

/** Registers a frequently used lazy component for `preloadAll`. */
export function preload<P>(component: LazyComponent<P>): LazyComponent<P> {
  preloaded.push(component.code);
  return component;
}

/**
 * Loads the registered components sequentially, and only while the user is not waiting for anything else. Failures are
 * ignored; loading is retried on first use.
 */
export async function preloadAll(): Promise<void> {
  for (const code of preloaded) {
    await whenIdle();
    await unlessPageEnds(code.preload()).catch(() => undefined);
  }
}
