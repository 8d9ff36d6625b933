import {
  createContext,
  createElement,
  type ElementType,
  Fragment,
  type ReactElement,
  type ReactNode,
  useContext,
} from 'react';

/**
 * A browser that translates the page replaces its text nodes (Chrome), or reuses and drops them (Firefox). React would
 * then update nodes that are gone, and throw when it removes one. It keeps no reference to a text that is its element's
 * only child, so the page's JSX runtime makes every text an only child.
 */

/** Not a `span`, which the selectors of the views would match. */
const TEXT_TAG = 'raft-text';
const CODE_TAGS = new Set<ElementType>(['code', 'kbd', 'pre']);
/** These cannot contain HTML. */
const SVG_TEXT_TAGS = new Set<ElementType>(['text', 'tspan', 'textPath', 'title', 'desc']);
/** A fragment cannot see its parent element, which may be in another component. */
const IsInSvgText = createContext(false);

/** For an SVG, whose React type lacks the attribute. Firefox translates its texts too. */
export const UNTRANSLATED = { translate: 'no' } as const;

export interface JsxProps {
  readonly children?: ReactNode;
  readonly translate?: 'yes' | 'no';
}

const isText = (node: ReactNode): node is string | number => typeof node === 'string' || typeof node === 'number';
const isEmpty = (node: ReactNode): boolean => node === null || node === undefined || typeof node === 'boolean';
const isList = (node: ReactNode): node is readonly ReactNode[] => Array.isArray(node);
const hasText = (node: ReactNode): boolean => isText(node) || (isList(node) && node.some(hasText));

export const toChildList = (children: ReactNode): readonly ReactNode[] => (isList(children) ? children : [children]);

function wrapText(text: string, key?: string): ReactNode {
  return createElement(TEXT_TAG, { key, 'data-space': text === ' ' ? '' : undefined }, text);
}

function FragmentText({ text }: { readonly text: string }): ReactNode {
  return useContext(IsInSvgText) ? text : wrapText(text);
}

function wrapFragmentText(text: string, key: string): ReactNode {
  return createElement(FragmentText, { key, text });
}

/** Wraps each run of adjacent texts. All other children keep their index, by which React identifies them. */
function wrapTexts(children: readonly ReactNode[], wrap: (text: string, key: string) => ReactNode): ReactNode[] {
  const wrapped: ReactNode[] = [];
  let run = '';
  for (const [index, child] of children.entries()) {
    run = isText(child) ? `${run}${child}` : '';
    if (isText(child))
      wrapped.push(isText(children[index + 1]) || run === '' ? null : wrap(run, `${TEXT_TAG} ${index}`));
    else wrapped.push(isList(child) ? wrapTexts(child, wrap) : child);
  }
  return wrapped;
}

function isolateTexts(type: ElementType, children: ReactNode): ReactNode {
  if (type === Fragment && hasText(children)) return wrapTexts(toChildList(children), wrapFragmentText);
  if (typeof type !== 'string' || isText(children) || isEmpty(children)) return children;

  const isListWithText = isList(children) && hasText(children);
  if (isListWithText && children.every((child) => isText(child) || isEmpty(child)))
    return children.filter(isText).join('');

  if (SVG_TEXT_TAGS.has(type)) return createElement(IsInSvgText, { value: true }, ...toChildList(children));
  return isListWithText ? wrapTexts(children, wrapText) : children;
}

/** Returns the props with which an element survives translation. Code stays as it is written. */
export function toTranslatableProps(type: ElementType, props: JsxProps): JsxProps {
  const children = isolateTexts(type, props.children);
  if (CODE_TAGS.has(type)) return { ...UNTRANSLATED, ...props, children };
  return children === props.children ? props : { ...props, children };
}

/**
 * Renders a sentence with elements among its words, which a translation may reorder. It is replaced as a whole when
 * `key` changes, so the key must cover the text of each part.
 */
export function renderWholeSentence(key: string, parts: readonly ReactNode[]): ReactElement {
  return createElement(TEXT_TAG, { key, 'data-whole': '' }, parts);
}
