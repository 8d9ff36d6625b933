import type { ReactNode } from 'react';
import { PopoverMenu } from '#page/controls/popover-menu.tsx';
import { useFeatureTexts } from '#page/store/texts.ts';
import { Icon } from '#picture/svg/icons.tsx';
import { getLearnTexts } from './texts/index.ts';

/** Holds all actions of a card but its main one. */
export function CardMenu({ name, children }: { readonly name: string; readonly children: ReactNode }) {
  const label = useFeatureTexts(getLearnTexts).learn.moreFor(name);
  const button = {
    variant: 'icon',
    className: 'place-more',
    'aria-label': label,
    title: label,
    children: <Icon name="more" />,
  } as const;
  return (
    <PopoverMenu label={label} button={button}>
      {children}
    </PopoverMenu>
  );
}
