/**
 * The format in which the server sends a snapshot to its child: frames with a length of four bytes (big-endian) and
 * that many bytes of data. A frame of length 0 means that the snapshot is complete. If the input ends without it, the
 * parent has died, and the incomplete file must not replace a good one. For a file, the first two frames are its
 * temporary path and its final path.
 */
export const FRAME_HEADER_BYTES = 4;

/** Encodes one frame as a latin1 string. */
export const encodeFrame = (payload: string): string => {
  const length = payload.length;
  const header = String.fromCharCode(length >>> 24, (length >>> 16) & 255, (length >>> 8) & 255, length & 255);
  return header + payload;
};

export const LAST_FRAME: string = '\0\0\0\0';
