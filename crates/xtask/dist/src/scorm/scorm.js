// Stands between a lesson, which speaks SPLICE, and a course system, which speaks SCORM 1.2.
const frame = document.querySelector('iframe');

// The most characters of the state that SCORM 1.2 promises to keep.
const SUSPEND_MAX = 4096;

// The system's API stands in a window around this one, or around the one that opened it.
const find = from => {
  for (let at = from; at; at = at === at.parent ? null : at.parent) {
    try { if (at.API) return at.API; } catch { /* a window of another host */ }
  }
};
const found = find(window) ?? find(top.opener);
const api = String(found?.LMSInitialize('')) === 'true' ? found : null;
document.querySelector('p').hidden = Boolean(api);
const get = name => api?.LMSGetValue(`cmi.${name}`) ?? '';
const set = values => {
  for (const name in values) api?.LMSSetValue(`cmi.${name}`, String(values[name]));
  api?.LMSCommit('');
};

const through = (bytes, way) => new Response(new Blob([bytes]).stream().pipeThrough(way));
const pack = async state =>
  btoa(String.fromCharCode(...new Uint8Array(await through(JSON.stringify(state), new CompressionStream('deflate-raw')).arrayBuffer())));
const unpack = async text =>
  through(Uint8Array.from(atob(text), it => it.charCodeAt(0)), new DecompressionStream('deflate-raw')).json();

const keep = async ({ score, state }) => {
  // A solution that has no room is left out, and the score that it earned stays.
  state.solutions.sort((a, b) => a.length - b.length);
  let packed;
  while ((packed = await pack(state)).length > SUSPEND_MAX && state.solutions.pop());
  const raw = Math.max(Math.round(100 * score), Number(get('core.score.raw')) || 0);
  set({
    'suspend_data': packed,
    'core.score.min': 0,
    'core.score.max': 100,
    'core.score.raw': raw,
    'core.lesson_status': raw === 100 ? 'completed' : 'incomplete',
  });
};

// Packing takes time, and an older report must not overtake a newer one.
let kept = Promise.resolve();
addEventListener('message', async ({ source, data }) => {
  if (source !== frame.contentWindow) return;
  if (data?.subject === 'SPLICE.getState') {
    const state = await unpack(get('suspend_data')).catch(() => null);
    source.postMessage({ subject: 'SPLICE.getState.response', message_id: data.message_id, state }, location.origin);
  } else if (data?.subject === 'SPLICE.reportScoreAndState') {
    kept = kept.then(() => keep(data));
  } else if (data?.type === 'checkpoint' && data.lesson === frame.dataset.lesson) {
    set({ 'core.lesson_location': data.part });
  }
});

const bookmark = () => frame.dataset.src + (Number(get('core.lesson_location')) || 1);

// The lesson links to the next one, which is not scored, so the student is told and offered a way back.
const notice = document.querySelector('#other-lesson');
const updateNotice = () => {
  const shown = frame.contentWindow.location.hash.match(/^#\/embed\/learn\/([^/?]+)/)?.[1];
  notice.hidden = !shown || shown === frame.dataset.lesson;
};
frame.addEventListener('load', () => {
  frame.contentWindow.addEventListener('hashchange', updateNotice);
  updateNotice();
});
notice.querySelector('button').addEventListener('click', () => {
  frame.contentWindow.location.hash = new URL(bookmark(), location.href).hash;
  frame.focus();
});

// SCORM 1.2 writes a duration as HH:MM:SS, with two to four digits for the hours.
const timespan = milliseconds => {
  const seconds = Math.round(milliseconds / 1000);
  const fields = [Math.min(seconds / 3600, 9999), seconds / 60 % 60, seconds % 60];
  return fields.map(it => String(Math.floor(it)).padStart(2, '0')).join(':');
};

addEventListener('pagehide', () => {
  api?.LMSSetValue('cmi.core.session_time', timespan(performance.now()));
  api?.LMSFinish('');
});
set({ 'core.exit': 'suspend', ...(get('core.lesson_status') === 'not attempted' && { 'core.lesson_status': 'incomplete' }) });
frame.src = bookmark();
