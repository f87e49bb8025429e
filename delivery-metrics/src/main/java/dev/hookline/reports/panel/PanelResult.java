package dev.hookline.reports.panel;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.hookline.panels.ResultTable;
import dev.hookline.reports.panel.WarningReader.Warning;
import java.util.List;

/** A panel's table, and warnings about why its numbers may be wrong. */
public record PanelResult(@JsonUnwrapped ResultTable table, List<Warning> warnings) {}
