/** Texts for a lecture's web page and its address. */
export const webPage = {
  save: 'Save as web page',
  about:
    'One file with the whole lecture. Upload it for your students, and again under the same name after a change. It also works from a disk, without a network.',
  aboutWithNotes: 'This page will have your speaker notes. Keep it for yourself, and do not upload it.',
  address: 'Address of the uploaded page',
  aboutAddress: 'The closing screen shows it, with a QR code.',
  badAddress: 'This is not saved. Type an address of under 300 characters, such as example.org/raft/week-3.html.',
  notInSingleFile:
    'This single file cannot save a web page. Save the lecture as a file, open that at Raftlight’s web address, and save the page there.',
  notDownloaded:
    'The page is made from raftlight.html, which could not be downloaded from this site. Connect to the network and try again, or save the lecture as a file.',
  damaged: (reason: string) =>
    `The lecture in this page cannot be opened. Ask its author to save the page again. ${reason}`,
  findIt: 'Find this lecture at',
  noAddress: 'To show an address here, upload the lecture as a web page and enter its address under “Share”.',
};
