package dev.fencing.sqlrules.allowance;

import dev.fencing.finding.Finding;
import java.util.List;

/** A finding with its new text, and the assumptions that would settle it. Its rule and place are unchanged. */
public record ExplainedFinding(Finding finding, List<AssumptionOffer> offers) {}
