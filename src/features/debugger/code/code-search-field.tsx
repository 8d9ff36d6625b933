import type { ComponentProps } from 'react';
import { getListingTexts } from '#languages/code/texts/listing.ts';
import { useFeatureTexts } from '#page/store/texts.ts';

export function CodeSearchField(props: ComponentProps<'input'>) {
  const { search } = useFeatureTexts(getListingTexts).listing;
  return <input type="search" className="text-input" aria-label={search} placeholder={search} {...props} />;
}
