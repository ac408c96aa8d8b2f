package dev.drover.daemon.rules;

import dev.drover.controller.TransitionPlanner;
import dev.drover.rules.compiler.CompiledRules;
import java.util.List;

/**
 * Rules that are ready to decide.
 *
 * @param compilations their classes, which spare other members the compilation
 */
public record LoadedRules(TransitionPlanner planner, List<CompiledRules> compilations) {}
