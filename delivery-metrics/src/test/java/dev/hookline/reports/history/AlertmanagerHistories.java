package dev.hookline.reports.history;

/** Test histories in which Alertmanager's alerts mark deployments as failed. */
final class AlertmanagerHistories {

  private AlertmanagerHistories() {}

  static void addTo(Histories histories) {
    histories.add(
        "overlapping alerts are one incident, which ends with the last resolve",
        h -> {
          h.deploy("2 10:00", h.push("2 09:00"));
          alert(h, "3 09:00", "a", "firing", "3 09:00");
          alert(h, "3 09:30", "b", "firing", "3 09:30");
          alert(h, "3 10:00", "a", "resolved", "3 09:00");
          alert(h, "3 11:00", "b", "resolved", "3 09:30");
          h.expect("SELECT opened_at, resolved_at FROM v_incidents", "3 09:00 3 11:00");
          h.expect("SELECT failed, recovered_at FROM v_deployments", "true 3 11:00");
        });
  }

  private static void alert(
      GoldenHistory h, String at, String fingerprint, String status, String start) {
    h.receive(
        "alertmanager",
        status,
        at,
        """
        {'status':'%s','alerts':[{'status':'%s','fingerprint':'%s','startsAt':'%s','endsAt':'%s',
        'labels':{'alertname':'Down','service':'shop','severity':'critical'}}]}
        """
            .formatted(status, status, fingerprint, GoldenHistory.at(start), GoldenHistory.at(at)));
  }
}
