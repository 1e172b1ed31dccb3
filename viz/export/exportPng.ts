/** The timeline in view as a PNG: the SVG file, rendered. */
import type { Scene } from '../timeline/scene.ts';
import { sceneSvg } from './exportSvg.ts';

/** Rejects where the browser cannot make one. */
export const scenePng = async (scene: Scene): Promise<Blob> => {
  const image = new Image();
  image.src = `data:image/svg+xml,${encodeURIComponent(sceneSvg(scene, ''))}`;
  await image.decode();
  const whole = document.createElement('canvas');
  whole.width = image.width * devicePixelRatio;
  whole.height = image.height * devicePixelRatio;
  const context = whole.getContext('2d');
  if (context === null) throw new Error('this browser does not support canvas rendering');
  context.drawImage(image, 0, 0, whole.width, whole.height);
  return new Promise((resolve, reject) => {
    whole.toBlob((blob) => {
      if (blob === null) reject(new Error('this browser cannot export PNG'));
      else resolve(blob);
    }, 'image/png');
  });
};
