package dev.fencing.rule.allowance;

import dev.fencing.rule.Finding;
import java.util.List;

/** A finding with its new text, and the assumptions that would settle it. Its rule and place are unchanged. */
public record Explained(Finding finding, List<Offer> offers) {}
