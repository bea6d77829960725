/** Icons, drawn as lines on a grid of 24 by 24, and QR codes. */

const SVG = 'http://www.w3.org/2000/svg';

const PATHS = {
  'add': 'M12 5v14M5 12h14',
  'archive': 'M4 8h16v11H4zM3 4h18v4H3zM10 12h4',
  'at': 'M12 8.3a3.7 3.7 0 1 0 0 7.4 3.7 3.7 0 0 0 0-7.4M15.7 8.3v5a2.4 2.4 0 0 0 4.8 0V12a8.5 8.5 0 1 0-3.6 6.9',
  'attach': 'm20 11-8.5 8.5a5 5 0 0 1-7-7L13 4a3.3 3.3 0 0 1 4.7 4.7l-8.5 8.5a1.7 1.7 0 0 1-2.4-2.4L14.5 7',
  'back': 'M15 5l-7 7 7 7',
  'ball':
    'M12 3.5a8.5 8.5 0 1 0 0 17 8.5 8.5 0 0 0 0-17M3.5 12h17M12 3.5v17M6 6a8.5 8.5 0 0 1 0 12M18 6a8.5 8.5 0 0 0 0 12',
  'bell': 'M6 17V11a6 6 0 0 1 12 0v6l1.5 2h-15zM10 21h4',
  'bell-off': 'M6 17v-6c0-1 .2-1.9.6-2.7M9.5 5.5A6 6 0 0 1 18 11v4M4.5 19H17M10 21.5h4M4 4l16 16',
  'bold': 'M7 12h6.5a3.5 3.5 0 0 1 0 7H7V5h5.5a3.5 3.5 0 0 1 0 7',
  'bulb': 'M9 17c0-3-3-3.5-3-7.5a6 6 0 0 1 12 0c0 4-3 4.5-3 7.5zM10 20.5h4',
  'camera': 'M3.5 7.5h4L9 5h6l1.5 2.5h4V19h-17zM12 9.5a3.5 3.5 0 1 0 0 7 3.5 3.5 0 0 0 0-7',
  'car': 'M3.5 17v-5L6 6h12l2.5 6v5zM3.5 12h17M6.5 17v2.5M17.5 17v2.5M7 14.5h.1M17 14.5h.1',
  'check': 'M5 12.5 10 17.5 19.5 7',
  'clock': 'M12 3.5a8.5 8.5 0 1 0 0 17 8.5 8.5 0 0 0 0-17M12 8v4.5l3 2',
  'close': 'M6 6l12 12M18 6 6 18',
  'code': 'M8 7.5 3.5 12 8 16.5M16 7.5l4.5 4.5-4.5 4.5M13.5 5.5l-3 13',
  'copy': 'M9 9h11v11H9zM15 9V4H4v11h5',
  'cup': 'M4.5 9h12v6a5 5 0 0 1-5 5h-2a5 5 0 0 1-5-5zM16.5 10.5H18a2.5 2.5 0 0 1 0 5h-1.5M8.5 3.5V6M12.5 3.5V6',
  'device': 'M4 5h16v11H4zM2 20h20',
  'double': 'M2.5 12.5 7 17l8.5-10M11.5 16l1.2 1L21.5 7',
  'down': 'M6 9.5l6 6 6-6',
  'download': 'M12 4v11M7 11l5 5 5-5M5 20h14',
  'edit': 'M4 20l1-4L16 5l3 3L8 19zM14 7l3 3',
  'eraser': 'M9 20l-5-5L14 5l6.5 6.5L12 20M8.5 10.5 15 17M9 20h11',
  'expand': 'M4 9V4h5M15 4h5v5M20 15v5h-5M9 20H4v-5',
  'eye':
    'M2.5 12S6 5.5 12 5.5 21.5 12 21.5 12 18 18.5 12 18.5 2.5 12 2.5 12M12 9.5a2.5 2.5 0 1 0 0 5 2.5 2.5 0 0 0 0-5',
  'file': 'M6 3h8l4 4v14H6zM14 3v4h4',
  'flag': 'M5.5 21V4.5c5-2.5 8 2.5 13.5 0V14c-5.5 2.5-8.5-2.5-13.5 0',
  'flip': 'M4.5 11a7.5 7.5 0 0 1 13.6-3.4M18.5 4v4h-4M19.5 13a7.5 7.5 0 0 1-13.6 3.4M5.5 20v-4h4',
  'forward': 'M13 6l6 6-6 6M19 12H10a6 6 0 0 0-6 6',
  'group':
    'M9 11.5a3.5 3.5 0 1 0 0-7 3.5 3.5 0 0 0 0 7M2.5 20a6.5 6.5 0 0 1 13 0' +
    'M16 11a3 3 0 1 0-1-5.8M18 14.5a6 6 0 0 1 3.5 5.5',
  'hang-up':
    'M2.6 12.3c5.2-5 13.6-5 18.8 0 .5.5.5 1.2 0 1.7l-1.5 1.5c-.4.4-1 .5-1.5.2l-2.2-1.4c-.4-.2-.6-.6-.6-1v-1.7' +
    'a11.5 11.5 0 0 0-7.2 0v1.7c0 .4-.2.8-.6 1l-2.2 1.4c-.5.3-1.1.2-1.5-.2L2.6 14c-.5-.5-.5-1.2 0-1.7z',
  'hash': 'M10 4 8 20M16 4l-2 16M5 9h15M4 15h15',
  'heart': 'M12 19.5 5 12.6a4.4 4.4 0 0 1 7-5.2 4.4 4.4 0 0 1 7 5.2z',
  'info': 'M12 3.5a8.5 8.5 0 1 0 0 17 8.5 8.5 0 0 0 0-17M12 11v5M12 7.7v.1',
  'keyboard': 'M3.5 6.5h17v11h-17zM7 10v.1M10.3 10v.1M13.7 10v.1M17 10v.1M8 14h8',
  'leave': 'M10 4H5v16h5M15 8l4 4-4 4M19 12H9.5',
  'italic': 'M10 5h8M6 19h8M14.5 5l-5 14',
  'leaf': 'M7 17C3 10 9 4.5 20 4c0 11-6 16.5-13 13M4 20.5 14 10',
  'link': 'M10 14a4 4 0 0 0 6 .4l3-3a4 4 0 0 0-5.7-5.7l-1 1M14 10a4 4 0 0 0-6-.4l-3 3a4 4 0 0 0 5.7 5.7l1-1',
  'lock': 'M6 11h12v9H6zM8.5 11V8a3.5 3.5 0 0 1 7 0v3',
  'mail': 'M3.5 5.5h17v13h-17zM3.5 6.5 12 13l8.5-6.5',
  'microphone':
    'M12 3.5A2.5 2.5 0 0 0 9.5 6v5a2.5 2.5 0 0 0 5 0V6A2.5 2.5 0 0 0 12 3.5M5.5 11a6.5 6.5 0 0 0 13 0M12 17.5V21',
  'microphone-off':
    'M9.6 5.3a2.5 2.5 0 0 1 4.9.7v4.3M9.5 9.5V11a2.5 2.5 0 0 0 3.7 2.2M5.5 11a6.5 6.5 0 0 0 10.6 5' +
    'M18.5 11c0 1-.2 1.9-.6 2.7M12 17.5V21M4 4l16 16',
  'more': 'M12 5.5v.1M12 12v.1M12 18.5v.1',
  'organisation': 'M3.5 20.5h17M6 20.5V4h12v16.5M10 8h.1M14 8h.1M10 12h.1M14 12h.1M12 20.5v-4',
  'pause': 'M8.5 5.5v13M15.5 5.5v13',
  'person': 'M12 11.5a4 4 0 1 0 0-8 4 4 0 0 0 0 8M4.5 20.5a7.5 7.5 0 0 1 15 0',
  'person-add': 'M10 11.5a4 4 0 1 0 0-8 4 4 0 0 0 0 8M2.5 20.5a7.5 7.5 0 0 1 15 0M19.5 8v6M16.5 11h6',
  'phone':
    'M5.5 4h3L10.2 8.4 8 10.1a12 12 0 0 0 5.9 5.9l1.7-2.2L20 15.5v3a1.6 1.6 0 0 1-1.7 1.6' +
    'A15.5 15.5 0 0 1 3.9 5.7 1.6 1.6 0 0 1 5.5 4',
  'picture': 'M4 4.5h16v15H4zM4 16l4.5-4.5 4 4 2.5-2.5 5 5M15.5 8.5v.1',
  'pin': 'M9 4h6l-1 6 3 3v2H7v-2l3-3zM12 15v6',
  'play': 'M8 5l11 7-11 7z',
  'poll': 'M5 20V11M12 20V4M19 20v-6',
  'read':
    'M12 1.5a10.5 10.5 0 1 0 0 21 10.5 10.5 0 0 0 0-21' +
    'M4.6 12.8 6 11.4l2.4 2.4 4.8-5.9 1.6 1.3-6.2 7.6zM17.6 7.9l1.6 1.3-6.2 7.6-1.5-1.4z',
  'reply': 'M11 6l-6 6 6 6M5 12h9a6 6 0 0 1 6 6',
  'scan': 'M4 8.5V4h4.5M15.5 4H20v4.5M20 15.5V20h-4.5M8.5 20H4v-4.5M7.5 12h9',
  'screen': 'M3.5 4.5h17v12h-17zM8.5 20h7M12 13.5V8M9.5 10.2 12 7.7l2.5 2.5',
  'search': 'M10.5 4a6.5 6.5 0 1 0 0 13 6.5 6.5 0 0 0 0-13M15.5 15.5 20.5 20.5',
  'select': 'M12 3.5a8.5 8.5 0 1 0 0 17 8.5 8.5 0 0 0 0-17M8.3 12.3l2.6 2.6 4.8-5.4',
  'send': 'M4 12 3 4l18 8-18 8zM4 12h9',
  'settings': 'M4 7h9M17 7h3M4 17h3M11 17h9M15 4.5v5M9 14.5v5',
  'share': 'M12 15V3.5M8 7.5l4-4 4 4M8 11H5v9.5h14V11h-3',
  'smile': 'M12 3.5a8.5 8.5 0 1 0 0 17 8.5 8.5 0 0 0 0-17M8.5 14a4.5 4.5 0 0 0 7 0M9 9.5v.1M15 9.5v.1',
  'spoiler': 'M2.5 12S6 5.5 12 5.5 21.5 12 21.5 12 18 18.5 12 18.5 2.5 12 2.5 12M4.5 4l15 16',
  'star': 'M12 4l2.5 5.2 5.7.8-4.1 4 1 5.6L12 17l-5.1 2.6 1-5.6-4.1-4 5.7-.8z',
  'stop': 'M7 7h10v10H7z',
  'struck': 'M4 12h16M16.5 7.5C15.5 3.5 7 4 7.5 8.5 7.7 10 9 11 12 12M7 16.5c1.5 4 10.5 3.5 9.5-1.5',
  'text-cursor': 'M8.5 4H10a2 2 0 0 1 2 2 2 2 0 0 1 2-2h1.5M8.5 20H10a2 2 0 0 0 2-2 2 2 0 0 0 2 2h1.5M12 6v12M9.5 12h5',
  'thread': 'M4 4h12v9H8.5L4 16.5zM16 8.5h4v12L16 17H10v-4',
  'trash': 'M5 7h14M9 7V4h6v3M7 7l1 13h8l1-13M10.5 11v5M13.5 11v5',
  'video': 'M3 6.5h12.5v11H3zM15.5 10.5 21 7.5v9l-5.5-3',
  'video-off': 'M6.5 6.5H3v11h12.5v-2M10.5 6.5h5v4L21 7.5v9l-2-1.1M3.5 3.5l17 17',
  'warning': 'M12 4 2.5 20h19zM12 10v4.5M12 17.3v.1',
  'zoom-in': 'M10.5 4a6.5 6.5 0 1 0 0 13 6.5 6.5 0 0 0 0-13M15.5 15.5 20.5 20.5M8 10.5h5M10.5 8v5',
  'zoom-out': 'M10.5 4a6.5 6.5 0 1 0 0 13 6.5 6.5 0 0 0 0-13M15.5 15.5 20.5 20.5M8 10.5h5',
};

/** @typedef {keyof typeof PATHS} IconName */

/**
 * Returns an icon. It is hidden from screen readers: the element that contains it has the label.
 * @param {IconName} name
 */
export function icon(name) {
  const svg = document.createElementNS(SVG, 'svg');
  svg.setAttribute('viewBox', '0 0 24 24');
  svg.setAttribute('aria-hidden', 'true');
  svg.classList.add('icon');
  const path = document.createElementNS(SVG, 'path');
  path.setAttribute('d', PATHS[name]);
  svg.append(path);
  return svg;
}

/**
 * Returns a QR code.
 * @param {{width: number, modules: string}} code
 * @param {string} label
 */
export function qrCode({width, modules}, label) {
  const svg = document.createElementNS(SVG, 'svg');
  // The quiet zone around a code has four modules.
  svg.setAttribute('viewBox', `-4 -4 ${width + 8} ${width + 8}`);
  svg.setAttribute('role', 'img');
  svg.setAttribute('aria-label', label);
  svg.classList.add('qr-code');
  const path = document.createElementNS(SVG, 'path');
  const dark = [...modules].map((module, at) =>
    module === '1' ? `M${at % width} ${Math.floor(at / width)}h1v1h-1z` : '',
  );
  path.setAttribute('d', dark.join(''));
  svg.append(path);
  return svg;
}
