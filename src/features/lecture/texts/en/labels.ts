/** The texts that the feature shows before its chunks have loaded. */
export const labels = {
  addToLecture: 'Add to a lecture',
  shareLecture: 'Share the whole lecture',
  noPictures: 'A link cannot hold the pictures of slides. To send them, share the whole lecture as a web page.',
  fromClass: 'From class',
};
