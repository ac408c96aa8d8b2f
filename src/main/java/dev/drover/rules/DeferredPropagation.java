package dev.drover.rules;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import org.drools.base.InitialFact;
import org.drools.base.base.ObjectType;
import org.drools.core.common.InternalFactHandle;
import org.drools.core.common.PropagationContext;
import org.drools.core.common.ReteEvaluator;
import org.drools.core.impl.InternalRuleBase;
import org.drools.core.reteoo.BetaNode;
import org.drools.core.reteoo.ExistsNode;
import org.drools.core.reteoo.JoinNode;
import org.drools.core.reteoo.LeftTupleSink;
import org.drools.core.reteoo.LeftTupleSource;
import org.drools.core.reteoo.ModifyPreviousTuples;
import org.drools.core.reteoo.ObjectSink;
import org.drools.core.reteoo.ObjectSinkPropagator;
import org.drools.core.reteoo.ObjectSource;
import org.drools.core.reteoo.ObjectTypeNode;
import org.drools.core.reteoo.SingleObjectSinkAdapter;
import org.jspecify.annotations.Nullable;
import org.kie.api.KieBase;
import org.kie.api.runtime.KieSession;

/**
 * Withholds facts from rules that cannot match yet.
 *
 * <p>Drools copies each fact into the memory of every condition that accepts it, although most
 * rules never match in one decision. Here a rule is dormant until each of its required patterns has
 * accepted a fact. It then receives all that it has missed, in the original order. A pattern is
 * required if it is a plain condition or the only one of an {@code exists}. That is read from the
 * network, so it applies to any rule, whoever inserts or concludes the facts.
 */
final class DeferredPropagation {
  /** The nodes through which the facts of a pattern enter the joins of rules. */
  private record Input(int number, ObjectSink node, Pattern pattern) {}

  /** One alternative of a rule, with all its inputs, and its required patterns. */
  private record Branch(int number, List<Input> inputs, List<Pattern> required) {}

  /**
   * The memory of each session whose rules are running. Each fact looks it up many times, and with
   * the quick compiler of Java 17, a thread-local variable would take much longer.
   */
  private final Map<Object, SessionMemory> runningSessions = new ConcurrentHashMap<>();

  private final List<Pattern> patterns = new ArrayList<>();
  private final Map<Object, Input> inputs = new IdentityHashMap<>();
  private final List<Branch> branches = new ArrayList<>();

  /** The branches that have a pattern for a class of facts, as far as they were asked for. */
  private final Map<Class<?>, List<Branch>> readers = new ConcurrentHashMap<>();

  /** The last join of each nested group of conditions, by the node that receives its matches. */
  private final Map<Object, LeftTupleSource> subnetworks = new IdentityHashMap<>();

  /** Whether an input receives facts from the beginning of a session, by its number. */
  private final boolean[] initiallyOpen;

  /** Changes a network that is complete, and has no session yet. */
  DeferredPropagation(KieBase network) {
    List<LeftTupleSource> lastJoins = new ArrayList<>();
    for (ObjectTypeNode type : ((InternalRuleBase) network).getRete().getObjectTypeNodes()) {
      visit(type, type.getObjectType(), lastJoins);
    }
    lastJoins.forEach(this::addBranch);
    initiallyOpen = new boolean[inputs.size()];
    Arrays.fill(initiallyOpen, true);
    for (Branch branch : branches) {
      branch.inputs.forEach(input -> initiallyOpen[input.number] = false);
    }
    for (Branch branch : branches) {
      if (branch.required.isEmpty()) {
        branch.inputs.forEach(input -> initiallyOpen[input.number] = true);
      }
    }
  }

  /** Takes over the inputs behind a test of single facts, and behind all further tests. */
  private void visit(ObjectSource test, ObjectType type, List<LeftTupleSource> lastJoins) {
    ObjectSink[] sinks = test.getObjectSinkPropagator().getSinks();
    List<ObjectSink> ownInputs = new ArrayList<>();
    for (ObjectSink sink : sinks) {
      if (sink instanceof ObjectSource furtherTest) {
        visit(furtherTest, type, lastJoins);
      } else {
        ownInputs.add(sink);
      }
      if (sink instanceof LeftTupleSource first && !(sink instanceof BetaNode)) {
        visitJoins(first, lastJoins);
      }
    }
    // Drools inserts its initial fact itself.
    if (!type.isAssignableTo(InitialFact.class) && !ownInputs.isEmpty()) {
      test.setObjectSinkPropagator(new Pattern(type, test.getObjectSinkPropagator(), ownInputs));
    }
  }

  private List<Branch> findReaders(Class<?> type) {
    return branches.stream()
        .filter(branch ->
            branch.inputs.stream().anyMatch(input -> input.pattern.type.isAssignableFrom(type)))
        .toList();
  }

  private void visitJoins(LeftTupleSource join, List<LeftTupleSource> lastJoins) {
    for (LeftTupleSink next : join.getSinkPropagator().getSinks()) {
      if (next instanceof LeftTupleSource nextJoin) {
        visitJoins(nextJoin, lastJoins);
      } else if (next instanceof ObjectSource subnetworkEnd) {
        for (ObjectSink receiver : subnetworkEnd.getObjectSinkPropagator().getSinks()) {
          subnetworks.put(receiver, join);
        }
      } else {
        lastJoins.add(join);
      }
    }
  }

  private void addBranch(LeftTupleSource lastJoin) {
    List<Input> all = new ArrayList<>();
    List<Pattern> required = new ArrayList<>();
    collectInputs(lastJoin, all, required);
    Branch branch = new Branch(branches.size(), all, required);
    branches.add(branch);
    required.forEach(pattern -> pattern.requiredBy.add(branch));
  }

  private void collectInputs(LeftTupleSource lastJoin, List<Input> all, List<Pattern> required) {
    for (LeftTupleSource join = lastJoin; join != null; join = join.getLeftTupleSource()) {
      // In Drools 9, a join receives its facts itself.
      Object receiver =
          join instanceof BetaNode beta && !(join instanceof ObjectSink)
              ? beta.getRightInput()
              : join;
      Input input = inputs.get(receiver);
      LeftTupleSource subnetwork = subnetworks.get(receiver);
      if (input != null) {
        all.add(input);
        if (join instanceof JoinNode || join instanceof ExistsNode || !(join instanceof BetaNode)) {
          required.add(input.pattern);
        }
      } else if (subnetwork != null) {
        collectInputs(subnetwork, all, new ArrayList<>());
      }
    }
  }

  /** Receives the facts that have passed all tests of a pattern that concern one fact only. */
  private final class Pattern extends SingleObjectSinkAdapter {
    private final int number = patterns.size();
    private final ObjectType type;
    private final ObjectSink[] allSinks;
    private final ObjectSinkPropagator furtherTests;
    private final Input[] ownInputs;
    private final List<Branch> requiredBy = new ArrayList<>();

    Pattern(ObjectType type, ObjectSinkPropagator original, List<ObjectSink> inputNodes) {
      this.type = type;
      patterns.add(this);
      allSinks = original.getSinks();
      ownInputs = new Input[inputNodes.size()];
      ObjectSinkPropagator remaining = original;
      for (int i = 0; i < ownInputs.length; i++) {
        ownInputs[i] = new Input(inputs.size(), inputNodes.get(i), this);
        inputs.put(ownInputs[i].node, ownInputs[i]);
        remaining = remaining.removeObjectSink(ownInputs[i].node);
      }
      furtherTests = remaining;
    }

    @Override
    public void propagateAssertObject(
        InternalFactHandle fact, PropagationContext context, ReteEvaluator session) {
      Objects.requireNonNull(runningSessions.get(session)).add(this, fact, context, session);
      furtherTests.propagateAssertObject(fact, context, session);
    }

    @Override
    public void propagateModifyObject(
        InternalFactHandle fact,
        ModifyPreviousTuples previous,
        PropagationContext context,
        ReteEvaluator session) {
      throw new IllegalStateException("facts cannot be modified: " + fact.getObject());
    }

    @Override
    public ObjectSink[] getSinks() {
      return allSinks;
    }

    @Override
    public int size() {
      return allSinks.length;
    }
  }

  /** The facts that a pattern has accepted, for its inputs that are not open yet. */
  private static final class Backlog {
    final List<InternalFactHandle> facts = new ArrayList<>();
    final List<PropagationContext> contexts = new ArrayList<>();
  }

  /** Records which rules are dormant in one session, and which facts they have missed. */
  final class SessionMemory {
    private final FactIndex index;
    private final boolean[] isOpen = initiallyOpen.clone();
    private final int[] matchedPatterns = new int[branches.size()];
    private final @Nullable Backlog[] backlogs = new Backlog[patterns.size()];

    SessionMemory(FactIndex index) {
      this.index = index;
    }

    /** Runs rules of the session. Drools propagates facts only then. */
    int run(KieSession session, IntSupplier rules) {
      runningSessions.put(session, this);
      try {
        return rules.getAsInt();
      } finally {
        runningSessions.remove(session);
      }
    }

    /** Whether a rule that reads a class of facts has a fact for each other required pattern. */
    boolean hasWakefulReader(Class<?> type) {
      Predicate<Pattern> mayAccept =
          pattern -> backlogs[pattern.number] != null || pattern.type.isAssignableFrom(type);
      return readers.computeIfAbsent(type, DeferredPropagation.this::findReaders).stream()
          .anyMatch(branch -> branch.required.stream().allMatch(mayAccept));
    }

    private void add(
        Pattern pattern,
        InternalFactHandle fact,
        PropagationContext context,
        ReteEvaluator session) {
      Backlog backlog = backlogs[pattern.number];
      if (backlog == null) {
        backlog = new Backlog();
        backlogs[pattern.number] = backlog;
        for (Branch branch : pattern.requiredBy) {
          if (++matchedPatterns[branch.number] == branch.required.size()) {
            branch.inputs.forEach(input -> open(input, session));
          }
        }
      }
      boolean isWithheld = false;
      for (Input input : pattern.ownInputs) {
        if (isOpen[input.number]) {
          input.node.assertObject(fact, context, session);
        } else {
          isWithheld = true;
        }
      }
      if (isWithheld) {
        backlog.facts.add(fact);
        backlog.contexts.add(context);
      }
    }

    private void open(Input input, ReteEvaluator session) {
      Backlog backlog = isOpen[input.number] ? null : backlogs[input.pattern.number];
      isOpen[input.number] = true;
      for (int i = 0; backlog != null && i < backlog.facts.size(); i++) {
        if (!index.isRetracted(backlog.facts.get(i))) {
          input.node.assertObject(backlog.facts.get(i), backlog.contexts.get(i), session);
        }
      }
    }

    void clear() {
      Arrays.fill(backlogs, null);
    }
  }
}
