// The overview: the services, their problems, facts about the cluster, and the nodes with their resources.

import {box, button, byId, cluster, count, fill, firstOf, matcher, prose, stableName, timeText, withMembers} from './common.js';
import {failuresOf, fencingsOf} from './details.js';
import {inspect} from './inspector.js';
import {showNotices} from './notices.js';
import {showServices} from './services.js';

/** With more resources than this, each node shows only a few, those with a problem first. */
const MAX_UNFOLDED = 60;

const DAEMON_ROLES = {coordinates: 'leader', votes: 'witness', 'runs resources': 'worker node'};
const FLAGS = ['failed', 'blocked', 'maintenance', 'unmanaged', 'orphan'];

const nodesOf = (resource) => Object.keys(resource.activeOn ?? {});
/** A stopped orphan is only a remnant of the operation history. */
const primitives = (resource) => withMembers(resource)
  .filter((each) => each.kind === 'primitive' && (nodesOf(each).length > 0 || !each.flags?.includes('orphan')));

function showFacts({coordinator, votes, status, daemons, changed, changedBy, changes = []}) {
  const unreachable = daemons.filter(({state}) => state === 'not reached').map(({node}) => node);
  const doubtful = new Set([...unreachable, ...status.nodes.filter((node) => node.unclean).map((node) => node.name)]);
  const online = status.nodes.filter((node) => node.online && !unreachable.includes(node.name)).length;
  const all = status.resources.flatMap(primitives);
  const running = all.filter((each) => !each.flags?.includes('failed') && nodesOf(each).some((node) => !doubtful.has(node)));
  const fact = (name, value, detail, isBad) => box('div', '',
    box('dt', 'muted', name), box('dd', isBad ? 'failed' : '', value, detail && box('span', 'muted', ` ${detail}`)));
  fill(byId('facts'),
    fact('Leader', coordinator ?? 'none', '', coordinator === undefined),
    fact(status.quorate ? 'Quorum' : 'No quorum', `${votes.present} of ${votes.expected}`, 'votes', !status.quorate),
    fact('Nodes', `${online} of ${status.nodes.length}`, 'online'),
    fact('Resources', `${running.length.toLocaleString('en')} of ${all.length.toLocaleString('en')}`, 'running'),
    status.management !== 'normal' && fact('Mode', status.management, '', true),
    changed && fact('Configuration changed', timeText(changed), changedBy && `by ${changedBy}`),
    changes.length > 0 && box('div', 'wide', box('dt', 'muted', 'Set by commands'),
      box('dd', '', firstOf('changes', changes, 3, (change) => box('div', '', prose(change)), updateOverview))));
}

/** Returns the colour and the words for a primitive on a node, or on none. */
function describe(resource, node, isUnreachable) {
  const flags = FLAGS.filter((flag) => resource.flags?.includes(flag));
  const role = node ? resource.activeOn[node.name] : resource.targetRole === 'stopped' ? 'disabled' : 'stopped';
  if (node?.unclean || isUnreachable) {
    return {tone: 'warning', text: 'unknown'};
  }
  const failures = failuresOf(resource, node?.name).reduce((sum, each) => sum + Number(each.count.replace('INFINITY', 'Infinity')), 0);
  const failureText = failures > 0 && (Number.isFinite(failures) ? count(failures, 'failure') : 'fail count INFINITY');
  const isBad = flags.includes('failed') || flags.includes('blocked') || (role === 'stopped' && failures > 0);
  const isDoubtful = resource.underWay || flags.length > 0 || role === 'stopped' || failures > 0;
  return {
    tone: isBad ? 'error' : isDoubtful ? 'warning' : node ? 'ok' : '',
    role,
    text: [resource.underWay?.toLowerCase() ?? (flags.includes('failed') ? '' : role), ...flags, failureText].filter((word) => word).join(', '),
  };
}

/** Lists for each node, and for `undefined`, the outermost resources with their primitives there. */
function findEntries(status, daemonsByNode, matches) {
  const nodes = new Map(status.nodes.map((node) => [node.name, node]));
  const entries = new Map([undefined, ...nodes.keys()].map((name) => [name, []]));
  for (const root of status.resources) {
    const matchesRoot = withMembers(root).some((each) => matches(each.name));
    const running = new Set(primitives(root).filter((each) => nodesOf(each).length > 0).map(stableName));
    const own = new Map();
    for (const resource of primitives(root)) {
      // The idle instances of a clone are listed once, and only if none runs.
      const places = nodesOf(resource).length > 0 ? nodesOf(resource) : running.has(stableName(resource)) ? [] : [undefined];
      running.add(stableName(resource));
      places.filter((name) => matchesRoot || (name !== undefined && matches(name))).forEach((name) => {
        const words = describe(resource, nodes.get(name), daemonsByNode.get(name)?.state === 'not reached');
        own.set(name, [...own.get(name) ?? [], {resource, ...words}]);
      });
    }
    own.forEach((items, name) => entries.get(name)?.push({
      root, items, worst: items.find(({tone}) => tone === 'error') ?? items.find(({tone}) => tone === 'warning')}));
  }
  return entries;
}

function resourceRow(className, place, resource, {tone, text, role = 'none'}) {
  return button(`resource ${className} role-${role}`, `${place} ${resource.id}`, (from) => inspect('resource', resource.id, from),
    box('span', `dot ${tone}`), box('span', 'label', stableName(resource)), box('span', `state ${tone}`, text));
}

function showEntries(place, entries, isFolded) {
  const show = ({root, items, worst}) => {
    if (root.kind === 'primitive') {
      return resourceRow('', place, root, items[0]);
    }
    const {tone, text, role} = worst ?? items[0];
    return isFolded
      ? resourceRow('', place, root, {tone, role, text: `${root.kind} of ${items.length}, ${text}`})
      : [resourceRow('parent', place, root, {tone: 'none', text: root.kind}),
        ...items.map((item) => resourceRow('member', place, item.resource, item))];
  };
  const sorted = isFolded ? [...entries].sort((one, other) => !one.worst - !other.worst) : entries;
  return box('div', 'resources', ...firstOf(`${isFolded} ${place}`, sorted, isFolded ? 4 : MAX_UNFOLDED, show, showNodes));
}

function showLinks(daemon) {
  return daemon?.links && box('div', 'links', daemon.links.map(({address, state, since}) => box('div', '',
    box('span', `dot ${state === 'up' ? 'ok' : 'error'}`),
    `Link ${address} ${state}${state === 'up' ? '' : ` since ${timeText(since)}`}`)));
}

function nodeCard(name, node, daemon, entries, isFolded) {
  const isReached = daemon?.state !== 'not reached';
  const isFencing = cluster.status.fencing.some(({target, state}) => target === name && state === 'pending');
  const recorded = node?.unclean ? 'must be fenced' : node?.state.toLowerCase() ?? 'online';
  // The cluster counts a silent node as online until its grace period ends.
  const isSilent = !isReached && (node === undefined || node.online) && !node?.unclean;
  const fenced = node && !node.online && !node.unclean
    && fencingsOf((target) => target === name).find((each) => each.state === 'successful' && each.action !== 'on');
  const state = isFencing ? 'being fenced' : isSilent ? 'unreachable' : fenced?.at ? `${recorded}, last fenced ${timeText(fenced.at)}` : recorded;
  const tone = node?.unclean || isFencing || fenced || (node && isSilent) ? 'error' : state === 'online' ? 'ok' : node?.online || !node ? 'warning' : '';
  const total = entries.reduce((sum, {items}) => sum + items.length, 0);
  const role = lookUp(DAEMON_ROLES, daemon?.state.split(',')[0]);
  const emptyText = node ? 'No resources' : cluster.status.status.nodes.length === 0 ? 'The cluster has no configuration yet' : 'Votes, and runs no resources';
  return box('section', `card machine ${tone}`,
    box('div', 'heading',
      box('h3', '', node ? button('', `node ${name}`, (from) => inspect('node', name, from), name) : name),
      role && role !== name && box('span', 'muted', role),
      box('span', `badge ${tone}`, state)),
    isFolded && total > 0 && box('p', 'muted', count(total, 'resource')),
    entries.length > 0 ? showEntries(name, entries, isFolded) : box('p', 'muted', emptyText),
    showLinks(daemon));
}

function showNodes() {
  const {status, daemons} = cluster.status;
  const matches = matcher('filter');
  const daemonsByNode = new Map(daemons.map((daemon) => [daemon.node, daemon]));
  const entries = findEntries(status, daemonsByNode, matches);
  const isFolded = [...entries.values()].flat().reduce((sum, {items}) => sum + items.length, 0) > MAX_UNFOLDED;
  const nodes = new Map(status.nodes.map((node) => [node.name, node]));
  const names = [...new Set([...nodes.keys(), ...daemonsByNode.keys()])]
    .filter((name) => matches(name) || entries.get(name)?.length > 0);
  const isFine = (name) => !isFolded || (nodes.get(name)?.state ?? 'online').toLowerCase() === 'online';
  const stopped = entries.get(undefined);
  const idle = stopped.length > 0 && box('section', 'card machine idle',
    box('div', 'heading', box('h3', '', 'Not running')), showEntries('', stopped, isFolded));
  // In a large cluster, whatever needs attention comes first. In a small one, the nodes keep their places.
  fill(byId('nodes'),
    isFolded && idle,
    ...firstOf('nodes', names.sort((one, other) => isFine(one) - isFine(other)), 32,
      (name) => nodeCard(name, nodes.get(name), daemonsByNode.get(name), entries.get(name) ?? [], isFolded), showNodes),
    !isFolded && idle,
    names.length + stopped.length === 0 && box('p', 'muted', 'No resource or node has such a name.'));
}

export function updateOverview() {
  showServices(inspect);
  showNotices(inspect);
  showFacts(cluster.status);
  showNodes();
}

byId('filter').addEventListener('input', () => cluster.status && updateOverview());
