import { getAdjacentItem, prepareSlide } from '#page/scene/playlist.ts';
import { watchStore } from '#page/store/page-store.ts';
import { appStore } from '#page/store/store.ts';

// Loads the pictures before and after the open item, so that turning to one waits for nothing.
watchStore(appStore, (state, before) => {
  if (state.linkOptions === before.linkOptions || state.linkOptions.list === undefined) return;
  for (const direction of [1, -1] as const) {
    const slide = getAdjacentItem(state, direction)?.item.slide;
    if (slide !== undefined) void prepareSlide(slide);
  }
});
