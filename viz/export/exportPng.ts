/** Exports the visible timeline as a PNG by rasterising its SVG export. */
import type { TimelineScene } from '../timeline/scene.ts';
import { sceneSvg } from './exportSvg.ts';

/** Renders the scene as a PNG. Rejects if the browser cannot create the image. */
export const scenePng = async (scene: TimelineScene): Promise<Blob> => {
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
