package dev.hookline.reports.history;

import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/**
 * Adds the webhooks of the project {@code group/api} to a history, with all three of GitLab's time
 * formats.
 */
record GitLabProject(GoldenHistory history) {

  static final String AUTHOR = "{'id':1,'username':'ada'}";
  static final String REVIEWER = "{'id':2,'username':'bob'}";
  static final String BOT = "{'id':3,'username':'project_7_bot_5f2a'}";

  private static final String PROJECT =
      "'project':{'id':7,'path_with_namespace':'group/api','default_branch':'main'}";
  private static final DateTimeFormatter UTC =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss 'UTC'").withZone(ZoneOffset.UTC);
  private static final DateTimeFormatter LOCAL =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss xx").withZone(ZoneOffset.ofHours(2));

  void push(String at, String branch, String sha, String writtenAt) {
    send(
        "push",
        at,
        """
        'user_id':1,'user_username':'ada','ref':'refs/heads/%s',
        'commits':[{'id':'%s','timestamp':'%s','added':[],'modified':['src/a.rb'],'removed':[]}]
        """
            .formatted(branch, sha, GoldenHistory.at(writtenAt)));
  }

  /**
   * Sends an update of the merge request, which was opened as a draft at {@code 2 09:00} and whose
   * last commit is b1.
   */
  void mergeRequest(String at, String action, String state, String changes) {
    send(
        "merge_request",
        at,
        mergeRequestFields(AUTHOR, at, action, state) + ",'changes':" + changes);
  }

  /** Sends an approval event for the merge request. Its updated_at stays at {@code 2 10:00}. */
  void approve(String at, String action) {
    send("merge_request", at, mergeRequestFields(REVIEWER, "2 10:00", action, "opened"));
  }

  void note(String at, int id, String user) {
    send(
        "note",
        at,
        """
        'user':%s,'merge_request':{'id':90,'iid':4,'author_id':1},
        'object_attributes':{'id':%d,'action':'create','system':false,'updated_at':'%s'}
        """
            .formatted(user, id, UTC.format(GoldenHistory.at(at))));
  }

  void deployment(String at, long id, String status, String sha) {
    send(
        "deployment",
        at,
        """
        'user':%s,'deployment_id':%d,'status':'%s','status_changed_at':'%s','deployable_url':null,
        'environment':'eu','environment_tier':'production','commit_url':'https://git.test/-/commit/%s'
        """
            .formatted(AUTHOR, id, status, LOCAL.format(GoldenHistory.at(at)), sha));
  }

  /** Sends a status update of a pipeline that was created at {@code 2 09:00}. */
  void pipeline(String at, int id, String status) {
    String finished =
        status.equals("running") ? "null" : "'" + UTC.format(GoldenHistory.at(at)) + "'";
    send(
        "pipeline",
        at,
        """
        'user':%s,'object_attributes':{'id':%d,'name':null,'ref':'cart','source':'merge_request_event',
        'status':'%s','created_at':'2026-03-02 11:00:00 +0200','finished_at':%s}
        """
            .formatted(AUTHOR, id, status, finished));
  }

  /** Sends an update of the incident that was opened at {@code 3 09:00}. */
  void incident(String at, String action, String state, String description) {
    send(
        "work_item",
        at,
        """
        'user':%s,'object_attributes':{'id':30,'iid':5,'type':'Incident','title':'Down','action':'%s',
        'state':'%s','description':'%s','created_at':'2026-03-03T09:00:00.000Z','updated_at':'%s',
        'due_date':'2026-03-09','moved_to_id':null,'assignee_ids':[2],'labels':[{'title':'api'}]}
        """
            .formatted(AUTHOR, action, state, description, GoldenHistory.at(at)));
  }

  private static String mergeRequestFields(
      String user, String updatedAt, String action, String state) {
    return """
        'user':%s,'object_attributes':{'id':90,'iid':4,'title':'Cart','author_id':1,'action':'%s',
        'state':'%s','created_at':'2026-03-02 09:00:00 UTC','updated_at':'%s','source_project_id':7,
        'draft':%s,'source_branch':'cart','target_branch':'main','merge_commit_sha':null,'last_commit':{'id':'b1'}}
        """
        .formatted(
            user, action, state, UTC.format(GoldenHistory.at(updatedAt)), action.equals("open"));
  }

  private void send(String kind, String at, String fields) {
    history.receive(
        "gitlab", kind, at, "{'object_kind':'%s',%s,%s}".formatted(kind, PROJECT, fields));
  }
}
