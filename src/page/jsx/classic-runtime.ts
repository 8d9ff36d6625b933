import { createElement as createReactElement, type ElementType, type ReactElement, type ReactNode } from 'react';
import { type JsxProps, toChildList, toTranslatableProps } from './translatable.ts';

/** What JSX compiles to when a `key` follows a spread, as in `<p {...rest} key="k">`. package.json maps `#jsx` here. */
export function createElement(type: ElementType, props: JsxProps, ...children: ReactNode[]): ReactElement {
  if (children.length === 0) return createReactElement(type, toTranslatableProps(type, props));
  if (children.length === 1)
    return createReactElement(type, toTranslatableProps(type, { ...props, children: children[0] }));

  // Children that are passed one by one need no keys.
  const translatable = toTranslatableProps(type, { ...props, children });
  return createReactElement(type, translatable, ...toChildList(translatable.children));
}
