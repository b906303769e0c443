<abi-corpus version='2.1' architecture='elf-amd-x86_64'>
 <elf-function-symbols>
  <elf-symbol name='constant_HAUBERK_ABORTED' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_ACTIVATED' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_ADDRESS_IN_USE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_BAD_ADDRESS' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_BAD_CERTIFICATE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_BAD_FILE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_BAD_OPTION' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_BOOLEAN' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_CANCELLED' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_CLOSED' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_COMMITTED' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_DURATION' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_EVENT_EXPIRY' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_EVENT_FAREWELL' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_EVENT_FILLER' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_EVENT_MESSAGE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_EVENT_OUTCOME' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_EVENT_POLICY' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_EVENT_STATE_REQUEST' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_EVENT_STREAM' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_EVENT_VIEW' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_EVICTED' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_EXPIRY_ANCHOR' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_EXPIRY_OWN' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_EXPIRY_PEER' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_EXPIRY_QUORUM' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_FOREVER' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_FRAGMENT' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_INTEGER' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_INTERNAL' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_INTERRUPTED' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_LAST_FRAGMENT' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_LINK_AGREED' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_LINK_ALONE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_LINK_DISPUTED' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_LINK_MISSING' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_LOG_DEBUG' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_LOG_ERROR' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_LOG_INFO' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_LOG_WARNING' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_MISUSE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_NAME_IN_USE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_NEVER' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_NOT_PRIMARY' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_OK' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_PAYLOAD_TOO_LARGE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_PREPARED' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_RECONFIGURE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_REFUSED' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_REJOIN' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_RETRY' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_STATE_BACKUP' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_STATE_FOREIGN' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_STATE_LOST' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_STATE_TRANSFER_NEEDED' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_STATE_UNCHECKED' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_STATE_UNVERIFIED' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_STATE_VERIFIED' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_SUPERSEDED' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_TEXT' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_TIMED_OUT' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_UNKNOWN' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_UNTIL_ENDED' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_UNTIL_STARTED' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_UNTIL_WRITABLE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_WAIT_FINISH' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_WAIT_READ' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_WAIT_WRITE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_WHOLE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='constant_HAUBERK_WINDOW_FULL' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_abi_in_HAUBERK_1' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_allow_in_HAUBERK_1' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_begin_leaving_in_HAUBERK_1_2' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_begin_leaving_within_in_HAUBERK_1_3' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_broadcast_all_in_HAUBERK_1' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_broadcast_async_in_HAUBERK_1_8' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_broadcast_from_in_HAUBERK_1_3' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_broadcast_gathered_in_HAUBERK_1_4' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_broadcast_in_HAUBERK_1' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_broadcast_urgent_in_HAUBERK_1_8' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_call_when_primary_in_HAUBERK_1_3' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_call_when_receivable_in_HAUBERK_1_2' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_call_when_writable_in_HAUBERK_1_2' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_change_policy_in_HAUBERK_1' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_close_in_HAUBERK_1' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_code_text_in_HAUBERK_1' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_condition_in_HAUBERK_1' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_evict_in_HAUBERK_1' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_fence_async_in_HAUBERK_1_8' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_fence_in_HAUBERK_1' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_force_half_in_HAUBERK_1_8' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_force_primary_in_HAUBERK_1' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_force_waiting_in_HAUBERK_1_8' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_free_in_HAUBERK_1' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_get_applied_in_HAUBERK_1_3' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_get_links_in_HAUBERK_1' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_get_metric_in_HAUBERK_1_6' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_get_metrics_in_HAUBERK_1' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_get_notes_in_HAUBERK_1' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_get_option_in_HAUBERK_1' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_get_option_now_in_HAUBERK_1_1' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_get_options_in_HAUBERK_1_8' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_get_options_now_in_HAUBERK_1_1' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_get_port_in_HAUBERK_1' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_get_prometheus_in_HAUBERK_1' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_get_view_in_HAUBERK_1' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_hold_in_HAUBERK_1_4' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_interrupt_in_HAUBERK_1_1' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_isolate_in_HAUBERK_1_1' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_join_in_HAUBERK_1' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_known_option_in_HAUBERK_1_8' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_leave_async_in_HAUBERK_1_11' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_leave_in_HAUBERK_1' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_load_options_in_HAUBERK_1_3' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_noted_generation_in_HAUBERK_1_11' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_open_stream_async_in_HAUBERK_1_8' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_open_stream_in_HAUBERK_1' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_prepare_in_HAUBERK_1_11' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_read_history_in_HAUBERK_1_8' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_read_in_HAUBERK_1_8' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_receive_in_HAUBERK_1' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_reconnect_in_HAUBERK_1_3' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_reload_in_HAUBERK_1_3' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_report_problem_in_HAUBERK_1_9' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_report_task_in_HAUBERK_1_10' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_save_left_out_in_HAUBERK_1_9' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_save_left_out_range_in_HAUBERK_1_9' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_saved_in_HAUBERK_1_7' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_service_allow_in_HAUBERK_1_11' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_service_back_up_in_HAUBERK_1_9' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_service_begin_stopping_in_HAUBERK_1_11' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_service_close_in_HAUBERK_1_8' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_service_evict_in_HAUBERK_1_11' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_service_get_position_in_HAUBERK_1_9' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_service_get_prometheus_in_HAUBERK_1_8' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_service_get_time_in_HAUBERK_1_9' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_service_get_view_in_HAUBERK_1_8' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_service_launch_in_HAUBERK_1_11' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_service_open_session_async_in_HAUBERK_1_11' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_service_open_session_in_HAUBERK_1_8' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_service_read_async_in_HAUBERK_1_9' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_service_read_async_within_in_HAUBERK_1_11' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_service_read_in_HAUBERK_1_8' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_service_read_with_in_HAUBERK_1_9' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_service_report_problem_in_HAUBERK_1_11' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_service_report_task_in_HAUBERK_1_11' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_service_set_options_in_HAUBERK_1_8' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_service_start_in_HAUBERK_1_8' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_service_stop_in_HAUBERK_1_8' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_service_submit_async_in_HAUBERK_1_8' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_service_submit_async_within_in_HAUBERK_1_11' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_service_submit_in_HAUBERK_1_8' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_service_transfer_leadership_in_HAUBERK_1_11' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_service_wait_async_in_HAUBERK_1_11' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_service_wait_in_HAUBERK_1_8' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_service_wait_until_in_HAUBERK_1_11' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_set_desynced_in_HAUBERK_1_5' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_set_option_in_HAUBERK_1' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_set_options_in_HAUBERK_1_4' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_set_weight_in_HAUBERK_1' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_stream_call_when_in_HAUBERK_1_8' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_stream_close_in_HAUBERK_1' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_stream_finish_in_HAUBERK_1' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_stream_get_peer_in_HAUBERK_1_2' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_stream_get_purpose_in_HAUBERK_1_8' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_stream_read_in_HAUBERK_1' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_stream_set_rate_in_HAUBERK_1' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_stream_write_in_HAUBERK_1' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_stream_write_some_in_HAUBERK_1_8' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_transfer_leadership_in_HAUBERK_1_8' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_version_in_HAUBERK_1' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_wait_primary_in_HAUBERK_1_3' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_wait_writable_in_HAUBERK_1' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_watch_progress_in_HAUBERK_1_8' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='hauberk_write_in_HAUBERK_1_8' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_hauberk_bytes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_hauberk_certificate' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_hauberk_command_id' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_hauberk_donor_request' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_hauberk_error' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_hauberk_event' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_hauberk_expiry' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_hauberk_farewell' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_hauberk_guest' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_hauberk_histogram' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_hauberk_host' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_hauberk_link' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_hauberk_links' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_hauberk_log_field' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_hauberk_log_line' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_hauberk_member' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_hauberk_message' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_hauberk_metrics' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_hauberk_option_info' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_hauberk_outcome' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_hauberk_peer' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_hauberk_policy' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_hauberk_position' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_hauberk_progress' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_hauberk_read_mode' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_hauberk_state_machine' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_hauberk_view' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
 </elf-function-symbols>
 <abi-instr address-size='64' path='face.c' language='LANG_C11'>
  <type-decl name='char' size-in-bits='8' id='a84c031d' />
  <array-type-def dimensions='1' type-id='a84c031d' size-in-bits='80' id='f0110942'>
   <subrange length='10' type-id='f0981eeb' id='487da03a' />
  </array-type-def>
  <array-type-def dimensions='1' type-id='a84c031d' size-in-bits='88' id='ac0e5f9f'>
   <subrange length='11' type-id='f0981eeb' id='847bc017' />
  </array-type-def>
  <array-type-def dimensions='1' type-id='a84c031d' size-in-bits='96' id='ac151b64'>
   <subrange length='12' type-id='f0981eeb' id='84827bdc' />
  </array-type-def>
  <array-type-def dimensions='1' type-id='a84c031d' size-in-bits='104' id='f01347d9'>
   <subrange length='13' type-id='f0981eeb' id='487fded1' />
  </array-type-def>
  <array-type-def dimensions='1' type-id='a84c031d' size-in-bits='112' id='f01a039e'>
   <subrange length='14' type-id='f0981eeb' id='48882d96' />
  </array-type-def>
  <array-type-def dimensions='1' type-id='a84c031d' size-in-bits='120' id='ec17bebb'>
   <subrange length='15' type-id='f0981eeb' id='8484ba73' />
  </array-type-def>
  <array-type-def dimensions='1' type-id='a84c031d' size-in-bits='128' id='ac1fa8c0'>
   <subrange length='16' type-id='f0981eeb' id='848d0938' />
  </array-type-def>
  <array-type-def dimensions='1' type-id='a84c031d' size-in-bits='136' id='b01d7075'>
   <subrange length='17' type-id='f0981eeb' id='888ad0ed' />
  </array-type-def>
  <array-type-def dimensions='1' type-id='a84c031d' size-in-bits='144' id='affd1cca'>
   <subrange length='18' type-id='f0981eeb' id='489127f2' />
  </array-type-def>
  <array-type-def dimensions='1' type-id='a84c031d' size-in-bits='152' id='abfad7e7'>
   <subrange length='19' type-id='f0981eeb' id='448ee30f' />
  </array-type-def>
  <array-type-def dimensions='1' type-id='a84c031d' size-in-bits='8' id='89feb1ec'>
   <subrange length='1' type-id='f0981eeb' id='52f813b4' />
  </array-type-def>
  <array-type-def dimensions='1' type-id='a84c031d' size-in-bits='16352' id='01c9a98f'>
   <subrange length='2044' type-id='f0981eeb' id='a513c527' />
  </array-type-def>
  <array-type-def dimensions='1' type-id='a84c031d' size-in-bits='160' id='664ac0b7'>
   <subrange length='20' type-id='f0981eeb' id='fdca39cf' />
  </array-type-def>
  <array-type-def dimensions='1' type-id='a84c031d' size-in-bits='16' id='49f79167'>
   <subrange length='2' type-id='f0981eeb' id='52efc4ef' />
  </array-type-def>
  <array-type-def dimensions='1' type-id='a84c031d' size-in-bits='24' id='4df9d64a'>
   <subrange length='3' type-id='f0981eeb' id='56f209d2' />
  </array-type-def>
  <array-type-def dimensions='1' type-id='a84c031d' size-in-bits='32' id='8e0573fd'>
   <subrange length='4' type-id='f0981eeb' id='16fe7105' />
  </array-type-def>
  <array-type-def dimensions='1' type-id='a84c031d' size-in-bits='40' id='4a08da88'>
   <subrange length='5' type-id='f0981eeb' id='53010e10' />
  </array-type-def>
  <array-type-def dimensions='1' type-id='a84c031d' size-in-bits='48' id='4a008bc3'>
   <subrange length='6' type-id='f0981eeb' id='52fa524b' />
  </array-type-def>
  <array-type-def dimensions='1' type-id='a84c031d' size-in-bits='56' id='4e02d0a6'>
   <subrange length='7' type-id='f0981eeb' id='16fc326e' />
  </array-type-def>
  <array-type-def dimensions='1' type-id='a84c031d' size-in-bits='64' id='8e100159'>
   <subrange length='8' type-id='f0981eeb' id='56e0c0b1' />
  </array-type-def>
  <array-type-def dimensions='1' type-id='a84c031d' size-in-bits='72' id='4a11d4e4'>
   <subrange length='9' type-id='f0981eeb' id='12e4273c' />
  </array-type-def>
  <type-decl name='double' size-in-bits='64' id='a0eb0f08' />
  <type-decl name='int' size-in-bits='32' id='95e97e5e' />
  <type-decl name='long int' size-in-bits='64' id='95e97e5f' />
  <class-decl name='hauberk_bytes' size-in-bits='128' is-struct='yes' visibility='default' id='8fe7d19b'>
   <data-member access='public' layout-offset-in-bits='0'>
    <var-decl name='data' type-id='eaa32e2f' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='64'>
    <var-decl name='size' type-id='b59d7dce' visibility='default' />
   </data-member>
  </class-decl>
  <class-decl name='hauberk_certificate' size-in-bits='320' is-struct='yes' visibility='default' id='95a26ca7'>
   <data-member access='public' layout-offset-in-bits='0'>
    <var-decl name='subject' type-id='80f4b756' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='64'>
    <var-decl name='names' type-id='13956559' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='128'>
    <var-decl name='names_count' type-id='b59d7dce' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='192'>
    <var-decl name='fingerprint' type-id='80f4b756' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='256'>
    <var-decl name='not_after' type-id='9da381c4' visibility='default' />
   </data-member>
  </class-decl>
  <class-decl name='hauberk_command_id' size-in-bits='128' is-struct='yes' visibility='default' id='3c9beb5f'>
   <data-member access='public' layout-offset-in-bits='0'>
    <var-decl name='session' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='64'>
    <var-decl name='number' type-id='9c313c2d' visibility='default' />
   </data-member>
  </class-decl>
  <class-decl name='hauberk_donor_request' size-in-bits='192' is-struct='yes' visibility='default' id='6b319a56'>
   <data-member access='public' layout-offset-in-bits='0'>
    <var-decl name='member' type-id='80f4b756' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='64'>
    <var-decl name='purpose' type-id='80f4b756' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='128'>
    <var-decl name='is_notice' type-id='3ff5601b' visibility='default' />
   </data-member>
  </class-decl>
  <class-decl name='hauberk_error' size-in-bits='16384' is-struct='yes' visibility='default' id='cb455ad6'>
   <data-member access='public' layout-offset-in-bits='0'>
    <var-decl name='code' type-id='3ff5601b' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='32'>
    <var-decl name='text' type-id='01c9a98f' visibility='default' />
   </data-member>
  </class-decl>
  <class-decl name='hauberk_event' size-in-bits='640' is-struct='yes' visibility='default' id='0e524c38'>
   <data-member access='public' layout-offset-in-bits='0'>
    <var-decl name='kind' type-id='3ff5601b' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='64'>
    <var-decl name='position' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='128'>
    <var-decl name='view' type-id='71cddbae' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='192'>
    <var-decl name='message' type-id='08587fb2' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='256'>
    <var-decl name='outcome' type-id='f8bec743' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='320'>
    <var-decl name='policy' type-id='2b07e237' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='384'>
    <var-decl name='expiry' type-id='adcd1a14' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='448'>
    <var-decl name='farewell' type-id='78a32c95' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='512'>
    <var-decl name='guest' type-id='66d9f713' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='576'>
    <var-decl name='past' type-id='71cddbae' visibility='default' />
   </data-member>
  </class-decl>
  <class-decl name='hauberk_expiry' size-in-bits='320' is-struct='yes' visibility='default' id='f56a024b'>
   <data-member access='public' layout-offset-in-bits='0'>
    <var-decl name='what' type-id='3ff5601b' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='32'>
    <var-decl name='days' type-id='8f92235e' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='64'>
    <var-decl name='not_after' type-id='9da381c4' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='128'>
    <var-decl name='member' type-id='80f4b756' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='192'>
    <var-decl name='subject' type-id='80f4b756' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='256'>
    <var-decl name='words' type-id='80f4b756' visibility='default' />
   </data-member>
  </class-decl>
  <class-decl name='hauberk_farewell' size-in-bits='192' is-struct='yes' visibility='default' id='3bf4ca74'>
   <data-member access='public' layout-offset-in-bits='0'>
    <var-decl name='code' type-id='3ff5601b' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='64'>
    <var-decl name='text' type-id='80f4b756' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='128'>
    <var-decl name='is_overruled' type-id='3ff5601b' visibility='default' />
   </data-member>
  </class-decl>
  <class-decl name='hauberk_guest' size-in-bits='448' is-struct='yes' visibility='default' id='70ceb9d0'>
   <data-member access='public' layout-offset-in-bits='0'>
    <var-decl name='stream' type-id='3d3d1206' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='64'>
    <var-decl name='peer' type-id='80f4b756' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='128'>
    <var-decl name='purpose' type-id='80f4b756' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='192'>
    <var-decl name='at' type-id='3a3706b2' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='320'>
    <var-decl name='has' type-id='3a3706b2' visibility='default' />
   </data-member>
  </class-decl>
  <class-decl name='hauberk_histogram' size-in-bits='1408' is-struct='yes' visibility='default' id='230c30b2'>
   <data-member access='public' layout-offset-in-bits='0'>
    <var-decl name='counts' type-id='f4cb5d1f' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='1344'>
    <var-decl name='sum_ns' type-id='9c313c2d' visibility='default' />
   </data-member>
  </class-decl>
  <class-decl name='hauberk_host' size-in-bits='1664' is-struct='yes' visibility='default' id='704a8ec2'>
   <data-member access='public' layout-offset-in-bits='0'>
    <var-decl name='struct_size' type-id='b59d7dce' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='64'>
    <var-decl name='context' type-id='eaa32e2f' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='128'>
    <var-decl name='log' type-id='03e976a4' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='192'>
    <var-decl name='admit' type-id='46254c9b' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='256'>
    <var-decl name='passphrase' type-id='51aa7b9a' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='320'>
    <var-decl name='take_state' type-id='be263cdb' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='384'>
    <var-decl name='donors' type-id='13956559' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='448'>
    <var-decl name='donors_count' type-id='b59d7dce' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='512'>
    <var-decl name='write' type-id='61434c5d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='576'>
    <var-decl name='thread_begins' type-id='b7f9d8e6' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='640'>
    <var-decl name='thread_ends' type-id='b7f9d8e6' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='704'>
    <var-decl name='card' type-id='be1679fc' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='832'>
    <var-decl name='needs_copy' type-id='9da381c4' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='896'>
    <var-decl name='before_copy' type-id='2fecbff4' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='960'>
    <var-decl name='has_unplaced_state' type-id='9da381c4' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='1024'>
    <var-decl name='may_found' type-id='9da381c4' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='1088'>
    <var-decl name='asks_for_copy' type-id='9da381c4' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='1152'>
    <var-decl name='last_message' type-id='713a56f5' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='1216'>
    <var-decl name='execute' type-id='8e5496a9' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='1280'>
    <var-decl name='waits' type-id='b7f9d8e6' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='1344'>
    <var-decl name='choose_donors' type-id='e4e39473' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='1408'>
    <var-decl name='replay' type-id='96792dfa' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='1472'>
    <var-decl name='state' type-id='9da381c4' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='1536'>
    <var-decl name='generation' type-id='caa804f2' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='1600'>
    <var-decl name='activity' type-id='25acb000' visibility='default' />
   </data-member>
  </class-decl>
  <class-decl name='hauberk_link' size-in-bits='640' is-struct='yes' visibility='default' id='1a1cf580'>
   <data-member access='public' layout-offset-in-bits='0'>
    <var-decl name='from' type-id='80f4b756' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='64'>
    <var-decl name='to' type-id='80f4b756' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='128'>
    <var-decl name='word' type-id='3ff5601b' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='160'>
    <var-decl name='is_encrypted' type-id='3ff5601b' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='192'>
    <var-decl name='version' type-id='80f4b756' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='256'>
    <var-decl name='cipher' type-id='80f4b756' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='320'>
    <var-decl name='key_exchange' type-id='80f4b756' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='384'>
    <var-decl name='fingerprint' type-id='80f4b756' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='448'>
    <var-decl name='policy_digest' type-id='80f4b756' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='512'>
    <var-decl name='policy_number' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='576'>
    <var-decl name='since' type-id='9da381c4' visibility='default' />
   </data-member>
  </class-decl>
  <class-decl name='hauberk_links' size-in-bits='128' is-struct='yes' visibility='default' id='0e972d89'>
   <data-member access='public' layout-offset-in-bits='0'>
    <var-decl name='rows' type-id='8e07b03c' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='64'>
    <var-decl name='count' type-id='b59d7dce' visibility='default' />
   </data-member>
  </class-decl>
  <class-decl name='hauberk_log_field' size-in-bits='128' is-struct='yes' visibility='default' id='a26841e9'>
   <data-member access='public' layout-offset-in-bits='0'>
    <var-decl name='key' type-id='80f4b756' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='64'>
    <var-decl name='value' type-id='80f4b756' visibility='default' />
   </data-member>
  </class-decl>
  <class-decl name='hauberk_log_line' size-in-bits='256' is-struct='yes' visibility='default' id='3a633c45'>
   <data-member access='public' layout-offset-in-bits='0'>
    <var-decl name='level' type-id='3ff5601b' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='64'>
    <var-decl name='text' type-id='80f4b756' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='128'>
    <var-decl name='fields' type-id='33e6c304' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='192'>
    <var-decl name='fields_count' type-id='b59d7dce' visibility='default' />
   </data-member>
  </class-decl>
  <class-decl name='hauberk_member' size-in-bits='512' is-struct='yes' visibility='default' id='79625362'>
   <data-member access='public' layout-offset-in-bits='0'>
    <var-decl name='name' type-id='80f4b756' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='64'>
    <var-decl name='id' type-id='80f4b756' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='128'>
    <var-decl name='address' type-id='80f4b756' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='192'>
    <var-decl name='weight' type-id='8f92235e' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='224'>
    <var-decl name='is_arbitrator' type-id='3ff5601b' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='256'>
    <var-decl name='certificate' type-id='0b18b366' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='320'>
    <var-decl name='is_catching_up' type-id='3ff5601b' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='384'>
    <var-decl name='card' type-id='be1679fc' visibility='default' />
   </data-member>
  </class-decl>
  <class-decl name='hauberk_message' size-in-bits='512' is-struct='yes' visibility='default' id='00ba8b87'>
   <data-member access='public' layout-offset-in-bits='0'>
    <var-decl name='position' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='64'>
    <var-decl name='ticket' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='128'>
    <var-decl name='sender' type-id='80f4b756' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='192'>
    <var-decl name='payload' type-id='eaa32e2f' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='256'>
    <var-decl name='size' type-id='b59d7dce' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='320'>
    <var-decl name='part' type-id='3ff5601b' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='384'>
    <var-decl name='offset' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='448'>
    <var-decl name='cookie' type-id='9c313c2d' visibility='default' />
   </data-member>
  </class-decl>
  <class-decl name='hauberk_metrics' size-in-bits='9280' is-struct='yes' visibility='default' id='9b2061a5'>
   <data-member access='public' layout-offset-in-bits='0'>
    <var-decl name='struct_size' type-id='b59d7dce' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='64'>
    <var-decl name='is_primary' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='128'>
    <var-decl name='is_leader' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='192'>
    <var-decl name='epoch' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='256'>
    <var-decl name='view_number' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='320'>
    <var-decl name='members' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='384'>
    <var-decl name='held' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='448'>
    <var-decl name='committed' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='512'>
    <var-decl name='delivered' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='576'>
    <var-decl name='stable' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='640'>
    <var-decl name='broadcast_messages' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='704'>
    <var-decl name='broadcast_bytes' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='768'>
    <var-decl name='delivered_messages' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='832'>
    <var-decl name='delivered_bytes' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='896'>
    <var-decl name='in_flight_bytes' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='960'>
    <var-decl name='window_bytes' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='1024'>
    <var-decl name='backlog_bytes' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='1088'>
    <var-decl name='is_throttled' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='1152'>
    <var-decl name='links_up' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='1216'>
    <var-decl name='links_refused' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='1280'>
    <var-decl name='dials_failed' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='1344'>
    <var-decl name='links_dropped' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='1408'>
    <var-decl name='refused_foreign' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='1472'>
    <var-decl name='refused_parameters' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='1536'>
    <var-decl name='refused_no_certificate' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='1600'>
    <var-decl name='refused_chain' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='1664'>
    <var-decl name='refused_date' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='1728'>
    <var-decl name='refused_revoked' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='1792'>
    <var-decl name='refused_identity' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='1856'>
    <var-decl name='refused_version' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='1920'>
    <var-decl name='refused_group' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='1984'>
    <var-decl name='refused_policy' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='2048'>
    <var-decl name='refused_not_allowed' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='2112'>
    <var-decl name='refused_host' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='2176'>
    <var-decl name='refused_frames' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='2240'>
    <var-decl name='refused_crowded' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='2304'>
    <var-decl name='refused_timed_out' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='2368'>
    <var-decl name='refused_by_peer' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='2432'>
    <var-decl name='refused_other' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='2496'>
    <var-decl name='reloads' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='2560'>
    <var-decl name='reloads_failed' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='2624'>
    <var-decl name='certificate_ends' type-id='9da381c4' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='2688'>
    <var-decl name='peer_certificates_end' type-id='9da381c4' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='2752'>
    <var-decl name='anchors_end' type-id='9da381c4' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='2816'>
    <var-decl name='quorum_ends' type-id='9da381c4' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='2880'>
    <var-decl name='elections' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='2944'>
    <var-decl name='refused_messages' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='3008'>
    <var-decl name='fetches' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='3072'>
    <var-decl name='mesh_incomplete' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='3136'>
    <var-decl name='commit_time' type-id='e15a3b29' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='4544'>
    <var-decl name='run_time' type-id='e15a3b29' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='5952'>
    <var-decl name='state_file_time' type-id='e15a3b29' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='7360'>
    <var-decl name='outage_time' type-id='e15a3b29' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='8768'>
    <var-decl name='history_start' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='8832'>
    <var-decl name='throttled_times' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='8896'>
    <var-decl name='throttled_ns' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='8960'>
    <var-decl name='awaited_times' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='9024'>
    <var-decl name='history_file_start' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='9088'>
    <var-decl name='history_file_seconds' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='9152'>
    <var-decl name='spooled_bytes' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='9216'>
    <var-decl name='spool_file_bytes' type-id='9c313c2d' visibility='default' />
   </data-member>
  </class-decl>
  <class-decl name='hauberk_option_info' size-in-bits='128' is-struct='yes' visibility='default' id='a91b04ba'>
   <data-member access='public' layout-offset-in-bits='0'>
    <var-decl name='key' type-id='80f4b756' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='64'>
    <var-decl name='type' type-id='3ff5601b' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='96'>
    <var-decl name='is_dynamic' type-id='3ff5601b' visibility='default' />
   </data-member>
  </class-decl>
  <class-decl name='hauberk_outcome' size-in-bits='256' is-struct='yes' visibility='default' id='35e1b954'>
   <data-member access='public' layout-offset-in-bits='0'>
    <var-decl name='ticket' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='64'>
    <var-decl name='position' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='128'>
    <var-decl name='result' type-id='3ff5601b' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='192'>
    <var-decl name='cookie' type-id='9c313c2d' visibility='default' />
   </data-member>
  </class-decl>
  <class-decl name='hauberk_peer' size-in-bits='640' is-struct='yes' visibility='default' id='27fbdb74'>
   <data-member access='public' layout-offset-in-bits='0'>
    <var-decl name='name' type-id='80f4b756' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='64'>
    <var-decl name='address' type-id='80f4b756' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='128'>
    <var-decl name='subject' type-id='80f4b756' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='192'>
    <var-decl name='issuer' type-id='80f4b756' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='256'>
    <var-decl name='names' type-id='13956559' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='320'>
    <var-decl name='names_count' type-id='b59d7dce' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='384'>
    <var-decl name='serial' type-id='80f4b756' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='448'>
    <var-decl name='fingerprint' type-id='80f4b756' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='512'>
    <var-decl name='expires' type-id='9da381c4' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='576'>
    <var-decl name='is_called' type-id='3ff5601b' visibility='default' />
   </data-member>
  </class-decl>
  <class-decl name='hauberk_policy' size-in-bits='448' is-struct='yes' visibility='default' id='e28d8d3a'>
   <data-member access='public' layout-offset-in-bits='0'>
    <var-decl name='position' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='64'>
    <var-decl name='number' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='128'>
    <var-decl name='step' type-id='3ff5601b' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='160'>
    <var-decl name='is_trial' type-id='3ff5601b' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='192'>
    <var-decl name='text' type-id='80f4b756' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='256'>
    <var-decl name='by' type-id='80f4b756' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='320'>
    <var-decl name='culprit' type-id='80f4b756' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='384'>
    <var-decl name='words' type-id='80f4b756' visibility='default' />
   </data-member>
  </class-decl>
  <class-decl name='hauberk_position' size-in-bits='128' is-struct='yes' visibility='default' id='f71dcb73'>
   <data-member access='public' layout-offset-in-bits='0'>
    <var-decl name='history' type-id='80f4b756' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='64'>
    <var-decl name='position' type-id='9c313c2d' visibility='default' />
   </data-member>
  </class-decl>
  <class-decl name='hauberk_progress' size-in-bits='128' is-struct='yes' visibility='default' id='8484dcb3'>
   <data-member access='public' layout-offset-in-bits='0'>
    <var-decl name='applied' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='64'>
    <var-decl name='takes_clients' type-id='3ff5601b' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='96'>
    <var-decl name='paces_senders' type-id='3ff5601b' visibility='default' />
   </data-member>
  </class-decl>
  <class-decl name='hauberk_read_mode' size-in-bits='64' is-struct='yes' visibility='default' id='9ecc407e'>
   <data-member access='public' layout-offset-in-bits='0'>
    <var-decl name='is_shared' type-id='3ff5601b' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='32'>
    <var-decl name='is_local' type-id='3ff5601b' visibility='default' />
   </data-member>
  </class-decl>
  <class-decl name='hauberk_state_machine' size-in-bits='1024' is-struct='yes' visibility='default' id='e92c5037'>
   <data-member access='public' layout-offset-in-bits='0'>
    <var-decl name='struct_size' type-id='b59d7dce' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='64'>
    <var-decl name='context' type-id='eaa32e2f' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='128'>
    <var-decl name='apply' type-id='c8d175cb' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='192'>
    <var-decl name='snapshot' type-id='408b7fd1' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='256'>
    <var-decl name='restore' type-id='a5dc4051' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='320'>
    <var-decl name='freeze' type-id='5ad9edb6' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='384'>
    <var-decl name='snapshot_frozen' type-id='aef29b05' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='448'>
    <var-decl name='thaw' type-id='debb4ee8' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='512'>
    <var-decl name='group_time_step' type-id='9da381c4' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='576'>
    <var-decl name='hash_of_state' type-id='caa804f2' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='640'>
    <var-decl name='view_changed' type-id='535b2e1d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='704'>
    <var-decl name='leadership_changed' type-id='1ed1e4cd' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='768'>
    <var-decl name='commit' type-id='3c5c540a' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='832'>
    <var-decl name='sync' type-id='b9b212f5' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='896'>
    <var-decl name='records' type-id='408b7fd1' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='960'>
    <var-decl name='syncs_beside_commands' type-id='9da381c4' visibility='default' />
   </data-member>
  </class-decl>
  <class-decl name='hauberk_view' size-in-bits='1280' is-struct='yes' visibility='default' id='6ec23061'>
   <data-member access='public' layout-offset-in-bits='0'>
    <var-decl name='history' type-id='80f4b756' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='64'>
    <var-decl name='number' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='128'>
    <var-decl name='epoch' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='192'>
    <var-decl name='is_primary' type-id='3ff5601b' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='224'>
    <var-decl name='protocol' type-id='8f92235e' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='256'>
    <var-decl name='start' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='320'>
    <var-decl name='members' type-id='3f2882a6' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='384'>
    <var-decl name='members_count' type-id='b59d7dce' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='448'>
    <var-decl name='joined' type-id='13956559' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='512'>
    <var-decl name='joined_count' type-id='b59d7dce' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='576'>
    <var-decl name='left' type-id='13956559' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='640'>
    <var-decl name='left_count' type-id='b59d7dce' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='704'>
    <var-decl name='lost' type-id='13956559' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='768'>
    <var-decl name='lost_count' type-id='b59d7dce' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='832'>
    <var-decl name='evicted' type-id='13956559' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='896'>
    <var-decl name='evicted_count' type-id='b59d7dce' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='960'>
    <var-decl name='banned' type-id='13956559' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='1024'>
    <var-decl name='banned_count' type-id='b59d7dce' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='1088'>
    <var-decl name='policy_number' type-id='9c313c2d' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='1152'>
    <var-decl name='policy' type-id='80f4b756' visibility='default' />
   </data-member>
   <data-member access='public' layout-offset-in-bits='1216'>
    <var-decl name='leader' type-id='80f4b756' visibility='default' />
   </data-member>
  </class-decl>
  <typedef-decl name='__int32_t' type-id='95e97e5e' id='33f57a65' />
  <typedef-decl name='__int64_t' type-id='95e97e5f' id='0c9942d2' />
  <typedef-decl name='__uint16_t' type-id='f0981eec' id='253c2d2a' />
  <typedef-decl name='__uint32_t' type-id='f0981eed' id='62f1140c' />
  <typedef-decl name='__uint64_t' type-id='f0981eeb' id='8910171f' />
  <typedef-decl name='hauberk_bytes' type-id='8fe7d19b' id='be1679fc' />
  <typedef-decl name='hauberk_certificate' type-id='95a26ca7' id='63f275b8' />
  <typedef-decl name='hauberk_command_id' type-id='3c9beb5f' id='4ab3df72' />
  <typedef-decl name='hauberk_donor_request' type-id='6b319a56' id='c9bff605' />
  <typedef-decl name='hauberk_error' type-id='cb455ad6' id='2d136ac9' />
  <typedef-decl name='hauberk_event' type-id='0e524c38' id='e023bef7' />
  <typedef-decl name='hauberk_expiry' type-id='f56a024b' id='bac241c6' />
  <typedef-decl name='hauberk_farewell' type-id='3bf4ca74' id='db12336d' />
  <typedef-decl name='hauberk_group' type-id='8427aef3' id='a7d89b64' />
  <typedef-decl name='hauberk_guest' type-id='70ceb9d0' id='39501dfb' />
  <typedef-decl name='hauberk_histogram' type-id='230c30b2' id='e15a3b29' />
  <typedef-decl name='hauberk_history' type-id='60dc2a68' id='e7382a07' />
  <typedef-decl name='hauberk_host' type-id='704a8ec2' id='6c2f6ca7' />
  <typedef-decl name='hauberk_link' type-id='1a1cf580' id='57f97121' />
  <typedef-decl name='hauberk_links' type-id='0e972d89' id='cfad6416' />
  <typedef-decl name='hauberk_log_field' type-id='a26841e9' id='063c6116' />
  <typedef-decl name='hauberk_log_line' type-id='3a633c45' id='153d9c60' />
  <typedef-decl name='hauberk_member' type-id='79625362' id='f3e32adb' />
  <typedef-decl name='hauberk_message' type-id='00ba8b87' id='7dfc071c' />
  <typedef-decl name='hauberk_metrics' type-id='9b2061a5' id='b492cdde' />
  <typedef-decl name='hauberk_option_info' type-id='a91b04ba' id='9eb36eb1' />
  <typedef-decl name='hauberk_outcome' type-id='35e1b954' id='05e3beeb' />
  <typedef-decl name='hauberk_peer' type-id='27fbdb74' id='1523bca1' />
  <typedef-decl name='hauberk_policy' type-id='e28d8d3a' id='7fa92e77' />
  <typedef-decl name='hauberk_position' type-id='f71dcb73' id='3a3706b2' />
  <typedef-decl name='hauberk_progress' type-id='8484dcb3' id='68a6a3ce' />
  <typedef-decl name='hauberk_read_mode' type-id='9ecc407e' id='78e6062d' />
  <typedef-decl name='hauberk_reader' type-id='be542bf3' id='2e87116e' />
  <typedef-decl name='hauberk_service' type-id='f4aa62e3' id='48db22bc' />
  <typedef-decl name='hauberk_state_machine' type-id='e92c5037' id='d2d99bd0' />
  <typedef-decl name='hauberk_stream' type-id='744f89d0' id='f3bc9d4d' />
  <typedef-decl name='hauberk_view' type-id='6ec23061' id='e67f0e80' />
  <typedef-decl name='hauberk_writer' type-id='963fce57' id='559fb052' />
  <typedef-decl name='int32_t' type-id='33f57a65' id='3ff5601b' />
  <typedef-decl name='int64_t' type-id='0c9942d2' id='9da381c4' />
  <typedef-decl name='size_t' type-id='f0981eeb' id='b59d7dce' />
  <typedef-decl name='uint16_t' type-id='253c2d2a' id='149c6638' />
  <typedef-decl name='uint32_t' type-id='62f1140c' id='8f92235e' />
  <typedef-decl name='uint64_t' type-id='8910171f' id='9c313c2d' />
  <array-type-def dimensions='1' type-id='9c313c2d' size-in-bits='1344' id='f4cb5d1f'>
   <subrange length='21' type-id='f0981eeb' id='01cc7eb2' />
  </array-type-def>
  <type-decl name='unsigned int' size-in-bits='32' id='f0981eed' />
  <type-decl name='unsigned long int' size-in-bits='64' id='f0981eeb' />
  <type-decl name='unsigned short int' size-in-bits='16' id='f0981eec' />
  <pointer-type-def type-id='a84c031d' size-in-bits='64' id='26a90f95' />
  <pointer-type-def type-id='f0110942' size-in-bits='64' id='52d1ceb8' />
  <pointer-type-def type-id='ac0e5f9f' size-in-bits='64' id='8fa0a9ef' />
  <pointer-type-def type-id='ac151b64' size-in-bits='64' id='3339fbca' />
  <pointer-type-def type-id='f01347d9' size-in-bits='64' id='e15a4389' />
  <pointer-type-def type-id='f01a039e' size-in-bits='64' id='acf3d45c' />
  <pointer-type-def type-id='ec17bebb' size-in-bits='64' id='3a60fe43' />
  <pointer-type-def type-id='ac1fa8c0' size-in-bits='64' id='dfd6e85e' />
  <pointer-type-def type-id='b01d7075' size-in-bits='64' id='9d57e58d' />
  <pointer-type-def type-id='affd1cca' size-in-bits='64' id='eb7474a0' />
  <pointer-type-def type-id='abfad7e7' size-in-bits='64' id='88e1b7b7' />
  <pointer-type-def type-id='89feb1ec' size-in-bits='64' id='01f1dab2' />
  <pointer-type-def type-id='664ac0b7' size-in-bits='64' id='a4ad3727' />
  <pointer-type-def type-id='49f79167' size-in-bits='64' id='bdb9bc37' />
  <pointer-type-def type-id='4df9d64a' size-in-bits='64' id='204c7920' />
  <pointer-type-def type-id='8e0573fd' size-in-bits='64' id='69955b75' />
  <pointer-type-def type-id='4a08da88' size-in-bits='64' id='2df02d06' />
  <pointer-type-def type-id='4a008bc3' size-in-bits='64' id='67dc3fcb' />
  <pointer-type-def type-id='4e02d0a6' size-in-bits='64' id='5a6e4c64' />
  <pointer-type-def type-id='8e100159' size-in-bits='64' id='16324809' />
  <pointer-type-def type-id='4a11d4e4' size-in-bits='64' id='6812004a' />
  <qualified-type-def type-id='a84c031d' const='yes' id='9b45d938' />
  <pointer-type-def type-id='9b45d938' size-in-bits='64' id='80f4b756' />
  <pointer-type-def type-id='403dbc71' size-in-bits='64' id='e5f872ed' />
  <pointer-type-def type-id='cacf0f16' size-in-bits='64' id='36b5e028' />
  <qualified-type-def type-id='80f4b756' const='yes' id='b99c00c9' />
  <pointer-type-def type-id='b99c00c9' size-in-bits='64' id='13956559' />
  <pointer-type-def type-id='80f4b756' size-in-bits='64' id='7d3cd834' />
  <qualified-type-def type-id='be1679fc' const='yes' id='93ac756c' />
  <pointer-type-def type-id='93ac756c' size-in-bits='64' id='be7c9d32' />
  <pointer-type-def type-id='be7c9d32' size-in-bits='64' id='f62b4cc8' />
  <qualified-type-def type-id='63f275b8' const='yes' id='b7c3b6e8' />
  <pointer-type-def type-id='b7c3b6e8' size-in-bits='64' id='0b18b366' />
  <qualified-type-def type-id='4ab3df72' const='yes' id='b11beb02' />
  <pointer-type-def type-id='b11beb02' size-in-bits='64' id='f6f32ff8' />
  <qualified-type-def type-id='2d136ac9' const='yes' id='02a7d339' />
  <pointer-type-def type-id='02a7d339' size-in-bits='64' id='413146e9' />
  <qualified-type-def type-id='e023bef7' const='yes' id='18e3b5c7' />
  <pointer-type-def type-id='18e3b5c7' size-in-bits='64' id='1b776417' />
  <pointer-type-def type-id='1b776417' size-in-bits='64' id='79f2cc07' />
  <qualified-type-def type-id='bac241c6' const='yes' id='be4c1a36' />
  <pointer-type-def type-id='be4c1a36' size-in-bits='64' id='adcd1a14' />
  <qualified-type-def type-id='db12336d' const='yes' id='666f921d' />
  <pointer-type-def type-id='666f921d' size-in-bits='64' id='78a32c95' />
  <qualified-type-def type-id='39501dfb' const='yes' id='aa2da4ab' />
  <pointer-type-def type-id='aa2da4ab' size-in-bits='64' id='66d9f713' />
  <qualified-type-def type-id='6c2f6ca7' const='yes' id='a1314e97' />
  <pointer-type-def type-id='a1314e97' size-in-bits='64' id='7d9ef387' />
  <qualified-type-def type-id='57f97121' const='yes' id='85f690d1' />
  <pointer-type-def type-id='85f690d1' size-in-bits='64' id='de263b21' />
  <qualified-type-def type-id='de263b21' const='yes' id='da07a47e' />
  <pointer-type-def type-id='da07a47e' size-in-bits='64' id='8e07b03c' />
  <qualified-type-def type-id='cfad6416' const='yes' id='8525af06' />
  <pointer-type-def type-id='8525af06' size-in-bits='64' id='c652c244' />
  <pointer-type-def type-id='c652c244' size-in-bits='64' id='a248132a' />
  <qualified-type-def type-id='063c6116' const='yes' id='62f52346' />
  <pointer-type-def type-id='62f52346' size-in-bits='64' id='33e6c304' />
  <qualified-type-def type-id='153d9c60' const='yes' id='d1f053f0' />
  <pointer-type-def type-id='d1f053f0' size-in-bits='64' id='5754002e' />
  <qualified-type-def type-id='f3e32adb' const='yes' id='c4939dab' />
  <pointer-type-def type-id='c4939dab' size-in-bits='64' id='f560f213' />
  <qualified-type-def type-id='f560f213' const='yes' id='fb6332a8' />
  <pointer-type-def type-id='fb6332a8' size-in-bits='64' id='3f2882a6' />
  <qualified-type-def type-id='7dfc071c' const='yes' id='39f898ec' />
  <pointer-type-def type-id='39f898ec' size-in-bits='64' id='08587fb2' />
  <qualified-type-def type-id='9eb36eb1' const='yes' id='d79378a1' />
  <pointer-type-def type-id='d79378a1' size-in-bits='64' id='e826c2d1' />
  <pointer-type-def type-id='fff00366' size-in-bits='64' id='f87b1790' />
  <qualified-type-def type-id='05e3beeb' const='yes' id='944471bb' />
  <pointer-type-def type-id='944471bb' size-in-bits='64' id='f8bec743' />
  <qualified-type-def type-id='1523bca1' const='yes' id='a809f1d1' />
  <pointer-type-def type-id='a809f1d1' size-in-bits='64' id='82a7ee21' />
  <qualified-type-def type-id='7fa92e77' const='yes' id='62609367' />
  <pointer-type-def type-id='62609367' size-in-bits='64' id='2b07e237' />
  <qualified-type-def type-id='3a3706b2' const='yes' id='5cca8c02' />
  <pointer-type-def type-id='5cca8c02' size-in-bits='64' id='3adaa2f8' />
  <qualified-type-def type-id='78e6062d' const='yes' id='2143c83d' />
  <pointer-type-def type-id='2143c83d' size-in-bits='64' id='74b3fc35' />
  <qualified-type-def type-id='d2d99bd0' const='yes' id='ca2709a0' />
  <pointer-type-def type-id='ca2709a0' size-in-bits='64' id='c574043e' />
  <qualified-type-def type-id='e67f0e80' const='yes' id='7a063a70' />
  <pointer-type-def type-id='7a063a70' size-in-bits='64' id='71cddbae' />
  <pointer-type-def type-id='71cddbae' size-in-bits='64' id='ab1090cc' />
  <qualified-type-def type-id='9c313c2d' const='yes' id='c3b7ba7d' />
  <pointer-type-def type-id='c3b7ba7d' size-in-bits='64' id='713a56f5' />
  <pointer-type-def type-id='a0eb0f08' size-in-bits='64' id='7408d286' />
  <pointer-type-def type-id='be1679fc' size-in-bits='64' id='25aefb4b' />
  <pointer-type-def type-id='63f275b8' size-in-bits='64' id='7b66bfcf' />
  <pointer-type-def type-id='4ab3df72' size-in-bits='64' id='f9ea2577' />
  <pointer-type-def type-id='c9bff605' size-in-bits='64' id='6f87368c' />
  <pointer-type-def type-id='2d136ac9' size-in-bits='64' id='9cd6931c' />
  <pointer-type-def type-id='e023bef7' size-in-bits='64' id='20405fbe' />
  <pointer-type-def type-id='bac241c6' size-in-bits='64' id='740a3e0b' />
  <pointer-type-def type-id='db12336d' size-in-bits='64' id='4aae86c2' />
  <pointer-type-def type-id='a7d89b64' size-in-bits='64' id='1c954643' />
  <pointer-type-def type-id='1c954643' size-in-bits='64' id='67fdd74b' />
  <pointer-type-def type-id='39501dfb' size-in-bits='64' id='f2a16446' />
  <pointer-type-def type-id='e15a3b29' size-in-bits='64' id='44bf90c0' />
  <pointer-type-def type-id='e7382a07' size-in-bits='64' id='2e5d975e' />
  <pointer-type-def type-id='6c2f6ca7' size-in-bits='64' id='40332f20' />
  <pointer-type-def type-id='57f97121' size-in-bits='64' id='8dbc00e6' />
  <pointer-type-def type-id='cfad6416' size-in-bits='64' id='64950631' />
  <pointer-type-def type-id='063c6116' size-in-bits='64' id='d2743381' />
  <pointer-type-def type-id='153d9c60' size-in-bits='64' id='7b225be5' />
  <pointer-type-def type-id='f3e32adb' size-in-bits='64' id='d01f6700' />
  <pointer-type-def type-id='7dfc071c' size-in-bits='64' id='13cdc51f' />
  <pointer-type-def type-id='b492cdde' size-in-bits='64' id='57cb7995' />
  <pointer-type-def type-id='9eb36eb1' size-in-bits='64' id='91b39fc8' />
  <pointer-type-def type-id='05e3beeb' size-in-bits='64' id='4a0aeaa2' />
  <pointer-type-def type-id='1523bca1' size-in-bits='64' id='72984662' />
  <pointer-type-def type-id='7fa92e77' size-in-bits='64' id='1bab1438' />
  <pointer-type-def type-id='3a3706b2' size-in-bits='64' id='1a88f653' />
  <pointer-type-def type-id='68a6a3ce' size-in-bits='64' id='cd1bf5f3' />
  <pointer-type-def type-id='78e6062d' size-in-bits='64' id='c3b40b64' />
  <pointer-type-def type-id='2e87116e' size-in-bits='64' id='d4c0cd63' />
  <pointer-type-def type-id='48db22bc' size-in-bits='64' id='700135b3' />
  <pointer-type-def type-id='700135b3' size-in-bits='64' id='eae75fdb' />
  <pointer-type-def type-id='d2d99bd0' size-in-bits='64' id='23fe778f' />
  <pointer-type-def type-id='f3bc9d4d' size-in-bits='64' id='3d3d1206' />
  <pointer-type-def type-id='3d3d1206' size-in-bits='64' id='93239b44' />
  <pointer-type-def type-id='e67f0e80' size-in-bits='64' id='75f8c6c9' />
  <pointer-type-def type-id='559fb052' size-in-bits='64' id='c006e7bf' />
  <pointer-type-def type-id='5c938b2e' size-in-bits='64' id='ef2631e0' />
  <pointer-type-def type-id='3e97bc93' size-in-bits='64' id='53ed6ec7' />
  <pointer-type-def type-id='36e2ed42' size-in-bits='64' id='de52afa4' />
  <pointer-type-def type-id='b54c29ca' size-in-bits='64' id='2d366e44' />
  <pointer-type-def type-id='ec5d255c' size-in-bits='64' id='3d8df656' />
  <pointer-type-def type-id='b9dda1fc' size-in-bits='64' id='5398921e' />
  <pointer-type-def type-id='f4233263' size-in-bits='64' id='6732bf7f' />
  <pointer-type-def type-id='28765ae3' size-in-bits='64' id='65a541cf' />
  <pointer-type-def type-id='c2e52218' size-in-bits='64' id='fb00e6f2' />
  <pointer-type-def type-id='883324d5' size-in-bits='64' id='ce627781' />
  <pointer-type-def type-id='6d5542fa' size-in-bits='64' id='c9f93f3c' />
  <pointer-type-def type-id='c89c1617' size-in-bits='64' id='7b10462b' />
  <pointer-type-def type-id='88da2432' size-in-bits='64' id='257e14ec' />
  <pointer-type-def type-id='04b7be2b' size-in-bits='64' id='02770ebf' />
  <pointer-type-def type-id='84a8f232' size-in-bits='64' id='757b7d44' />
  <pointer-type-def type-id='2405b4aa' size-in-bits='64' id='fd2346cc' />
  <pointer-type-def type-id='84a8f233' size-in-bits='64' id='757b7d45' />
  <pointer-type-def type-id='5cfc7e24' size-in-bits='64' id='ab9bf67e' />
  <pointer-type-def type-id='5232e944' size-in-bits='64' id='c3b7c80e' />
  <pointer-type-def type-id='bca7928e' size-in-bits='64' id='0f561558' />
  <pointer-type-def type-id='340bdfbf' size-in-bits='64' id='c51f0133' />
  <pointer-type-def type-id='74333b37' size-in-bits='64' id='51afae2b' />
  <pointer-type-def type-id='4a885a88' size-in-bits='64' id='93e87f5a' />
  <pointer-type-def type-id='174a295c' size-in-bits='64' id='97ea281e' />
  <pointer-type-def type-id='4d9116a0' size-in-bits='64' id='87a620aa' />
  <pointer-type-def type-id='bf2e9263' size-in-bits='64' id='a293beef' />
  <pointer-type-def type-id='715b4696' size-in-bits='64' id='4b48c0e8' />
  <pointer-type-def type-id='18254ef9' size-in-bits='64' id='7b4215e5' />
  <pointer-type-def type-id='bf2e9264' size-in-bits='64' id='a293bef0' />
  <pointer-type-def type-id='20340682' size-in-bits='64' id='e99804e4' />
  <pointer-type-def type-id='080e1456' size-in-bits='64' id='b0031088' />
  <pointer-type-def type-id='72888d7d' size-in-bits='64' id='9ec03431' />
  <pointer-type-def type-id='0e54d0b7' size-in-bits='64' id='d178337b' />
  <pointer-type-def type-id='ec59c24a' size-in-bits='64' id='8609aaec' />
  <pointer-type-def type-id='88ae1170' size-in-bits='64' id='0089a972' />
  <pointer-type-def type-id='bd2aa516' size-in-bits='64' id='6598d888' />
  <pointer-type-def type-id='a4700c61' size-in-bits='64' id='a6aaf03d' />
  <pointer-type-def type-id='a359eb2d' size-in-bits='64' id='9e666951' />
  <pointer-type-def type-id='b04e6d6f' size-in-bits='64' id='9855497b' />
  <pointer-type-def type-id='f9578e1a' size-in-bits='64' id='33859024' />
  <pointer-type-def type-id='e7668987' size-in-bits='64' id='97f74dcb' />
  <pointer-type-def type-id='9a01daf5' size-in-bits='64' id='5d6b8249' />
  <pointer-type-def type-id='ac40aa6c' size-in-bits='64' id='8185a46e' />
  <pointer-type-def type-id='212c4aa2' size-in-bits='64' id='4012c664' />
  <pointer-type-def type-id='3b3695f3' size-in-bits='64' id='52f940ef' />
  <pointer-type-def type-id='3dc76f1f' size-in-bits='64' id='e9d73b83' />
  <pointer-type-def type-id='d3a34fef' size-in-bits='64' id='80765123' />
  <pointer-type-def type-id='5a3b3541' size-in-bits='64' id='f2ffa2e5' />
  <pointer-type-def type-id='8937d3df' size-in-bits='64' id='fba42ecb' />
  <pointer-type-def type-id='8336d6d6' size-in-bits='64' id='25d76ee0' />
  <pointer-type-def type-id='8336d6d7' size-in-bits='64' id='25d76ee1' />
  <pointer-type-def type-id='13f79f75' size-in-bits='64' id='816fb941' />
  <pointer-type-def type-id='dad68f11' size-in-bits='64' id='e047479d' />
  <pointer-type-def type-id='e4e0079e' size-in-bits='64' id='4f067240' />
  <pointer-type-def type-id='e54d45b3' size-in-bits='64' id='f803e0ef' />
  <pointer-type-def type-id='d2d165b8' size-in-bits='64' id='98a1fb52' />
  <pointer-type-def type-id='10fb7353' size-in-bits='64' id='58e7ee0f' />
  <pointer-type-def type-id='72aa36e4' size-in-bits='64' id='30077d7e' />
  <pointer-type-def type-id='2e13d426' size-in-bits='64' id='40b79a18' />
  <pointer-type-def type-id='58fbb0a7' size-in-bits='64' id='55d7d40b' />
  <pointer-type-def type-id='7bfcc5af' size-in-bits='64' id='3e3c7623' />
  <pointer-type-def type-id='d886cc96' size-in-bits='64' id='972e4cf0' />
  <pointer-type-def type-id='f132745c' size-in-bits='64' id='de238f4e' />
  <pointer-type-def type-id='176e0ef7' size-in-bits='64' id='1483172b' />
  <pointer-type-def type-id='e27ad032' size-in-bits='64' id='e6afa21c' />
  <pointer-type-def type-id='0e718dfc' size-in-bits='64' id='8c672a3e' />
  <pointer-type-def type-id='5e2aafe3' size-in-bits='64' id='ac6725ff' />
  <pointer-type-def type-id='ca6bb8fe' size-in-bits='64' id='377c2d28' />
  <pointer-type-def type-id='6e910ca9' size-in-bits='64' id='750a70fd' />
  <pointer-type-def type-id='4b0bcf60' size-in-bits='64' id='d7497f1a' />
  <pointer-type-def type-id='d5aa0d80' size-in-bits='64' id='e0ae9732' />
  <pointer-type-def type-id='c324ee9b' size-in-bits='64' id='81c062f7' />
  <pointer-type-def type-id='f0c18a20' size-in-bits='64' id='70c128fa' />
  <pointer-type-def type-id='de891b54' size-in-bits='64' id='703d74ae' />
  <pointer-type-def type-id='0fe0c7c7' size-in-bits='64' id='a0327933' />
  <pointer-type-def type-id='9b634486' size-in-bits='64' id='7f416e10' />
  <pointer-type-def type-id='9efbfb11' size-in-bits='64' id='b9b212f5' />
  <pointer-type-def type-id='09f3a308' size-in-bits='64' id='51aa7b9a' />
  <pointer-type-def type-id='dd68c09f' size-in-bits='64' id='46254c9b' />
  <pointer-type-def type-id='9d4bf892' size-in-bits='64' id='7bf53bcc' />
  <pointer-type-def type-id='c2c49f58' size-in-bits='64' id='96792dfa' />
  <pointer-type-def type-id='247acb65' size-in-bits='64' id='a5dc4051' />
  <pointer-type-def type-id='b9c0c02f' size-in-bits='64' id='be263cdb' />
  <pointer-type-def type-id='cc181815' size-in-bits='64' id='408b7fd1' />
  <pointer-type-def type-id='b51e73b9' size-in-bits='64' id='aef29b05' />
  <pointer-type-def type-id='9a69e267' size-in-bits='64' id='c8d175cb' />
  <pointer-type-def type-id='4971bc98' size-in-bits='64' id='3c5c540a' />
  <pointer-type-def type-id='b59d7dce' size-in-bits='64' id='78c01427' />
  <pointer-type-def type-id='276427e1' size-in-bits='64' id='1db260e5' />
  <pointer-type-def type-id='ca4f66ef' size-in-bits='64' id='40a3f6a3' />
  <pointer-type-def type-id='ed912ee7' size-in-bits='64' id='e4e39473' />
  <pointer-type-def type-id='ae2eaa42' size-in-bits='64' id='0838a534' />
  <pointer-type-def type-id='ae2eaa43' size-in-bits='64' id='0838a535' />
  <pointer-type-def type-id='2ea97d28' size-in-bits='64' id='caa804f2' />
  <pointer-type-def type-id='149c6638' size-in-bits='64' id='8a121f49' />
  <pointer-type-def type-id='9c313c2d' size-in-bits='64' id='5d6479ae' />
  <pointer-type-def type-id='c5c76c9c' size-in-bits='64' id='b7f9d8e6' />
  <pointer-type-def type-id='39ec05a6' size-in-bits='64' id='25acb000' />
  <pointer-type-def type-id='cbfeef0d' size-in-bits='64' id='435497f9' />
  <pointer-type-def type-id='f260babc' size-in-bits='64' id='d5daf2fe' />
  <pointer-type-def type-id='eb6ee11e' size-in-bits='64' id='56c90630' />
  <pointer-type-def type-id='0ecf5ba1' size-in-bits='64' id='61434c5d' />
  <pointer-type-def type-id='392c0f7a' size-in-bits='64' id='a84a21bc' />
  <pointer-type-def type-id='fc210ed1' size-in-bits='64' id='535b2e1d' />
  <pointer-type-def type-id='c9f9ffea' size-in-bits='64' id='2fecbff4' />
  <pointer-type-def type-id='469ce3c2' size-in-bits='64' id='df55c5ec' />
  <pointer-type-def type-id='1df336f9' size-in-bits='64' id='16154b15' />
  <pointer-type-def type-id='2922fb19' size-in-bits='64' id='1ed1e4cd' />
  <pointer-type-def type-id='60d93f92' size-in-bits='64' id='03e976a4' />
  <pointer-type-def type-id='ce754d06' size-in-bits='64' id='dd8842d8' />
  <pointer-type-def type-id='80a0d3f5' size-in-bits='64' id='8e5496a9' />
  <pointer-type-def type-id='c039af2e' size-in-bits='64' id='debb4ee8' />
  <pointer-type-def type-id='48b5725f' size-in-bits='64' id='eaa32e2f' />
  <pointer-type-def type-id='cd5d79f4' size-in-bits='64' id='5ad9edb6' />
  <pointer-type-def type-id='eaa32e2f' size-in-bits='64' id='63e171df' />
  <class-decl name='hauberk_group' is-struct='yes' visibility='default' is-declaration-only='yes' id='8427aef3' />
  <class-decl name='hauberk_history' is-struct='yes' visibility='default' is-declaration-only='yes' id='60dc2a68' />
  <class-decl name='hauberk_reader' is-struct='yes' visibility='default' is-declaration-only='yes' id='be542bf3' />
  <class-decl name='hauberk_service' is-struct='yes' visibility='default' is-declaration-only='yes' id='f4aa62e3' />
  <class-decl name='hauberk_stream' is-struct='yes' visibility='default' is-declaration-only='yes' id='744f89d0' />
  <class-decl name='hauberk_writer' is-struct='yes' visibility='default' is-declaration-only='yes' id='963fce57' />
  <type-decl name='void' id='48b5725f' />
  <function-decl name='type_hauberk_position' mangled-name='type_hauberk_position' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_hauberk_position'>
   <parameter type-id='1a88f653' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_hauberk_bytes' mangled-name='type_hauberk_bytes' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_hauberk_bytes'>
   <parameter type-id='25aefb4b' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_hauberk_certificate' mangled-name='type_hauberk_certificate' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_hauberk_certificate'>
   <parameter type-id='7b66bfcf' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_hauberk_member' mangled-name='type_hauberk_member' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_hauberk_member'>
   <parameter type-id='d01f6700' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_hauberk_view' mangled-name='type_hauberk_view' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_hauberk_view'>
   <parameter type-id='75f8c6c9' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_hauberk_message' mangled-name='type_hauberk_message' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_hauberk_message'>
   <parameter type-id='13cdc51f' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_hauberk_outcome' mangled-name='type_hauberk_outcome' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_hauberk_outcome'>
   <parameter type-id='4a0aeaa2' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_hauberk_policy' mangled-name='type_hauberk_policy' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_hauberk_policy'>
   <parameter type-id='1bab1438' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_hauberk_expiry' mangled-name='type_hauberk_expiry' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_hauberk_expiry'>
   <parameter type-id='740a3e0b' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_hauberk_farewell' mangled-name='type_hauberk_farewell' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_hauberk_farewell'>
   <parameter type-id='4aae86c2' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_hauberk_guest' mangled-name='type_hauberk_guest' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_hauberk_guest'>
   <parameter type-id='f2a16446' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_hauberk_event' mangled-name='type_hauberk_event' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_hauberk_event'>
   <parameter type-id='20405fbe' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_hauberk_option_info' mangled-name='type_hauberk_option_info' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_hauberk_option_info'>
   <parameter type-id='91b39fc8' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_hauberk_progress' mangled-name='type_hauberk_progress' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_hauberk_progress'>
   <parameter type-id='cd1bf5f3' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_hauberk_link' mangled-name='type_hauberk_link' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_hauberk_link'>
   <parameter type-id='8dbc00e6' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_hauberk_links' mangled-name='type_hauberk_links' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_hauberk_links'>
   <parameter type-id='64950631' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_hauberk_histogram' mangled-name='type_hauberk_histogram' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_hauberk_histogram'>
   <parameter type-id='44bf90c0' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_hauberk_metrics' mangled-name='type_hauberk_metrics' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_hauberk_metrics'>
   <parameter type-id='57cb7995' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_hauberk_error' mangled-name='type_hauberk_error' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_hauberk_error'>
   <parameter type-id='9cd6931c' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_hauberk_peer' mangled-name='type_hauberk_peer' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_hauberk_peer'>
   <parameter type-id='72984662' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_hauberk_donor_request' mangled-name='type_hauberk_donor_request' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_hauberk_donor_request'>
   <parameter type-id='6f87368c' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_hauberk_log_field' mangled-name='type_hauberk_log_field' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_hauberk_log_field'>
   <parameter type-id='d2743381' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_hauberk_log_line' mangled-name='type_hauberk_log_line' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_hauberk_log_line'>
   <parameter type-id='7b225be5' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_hauberk_host' mangled-name='type_hauberk_host' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_hauberk_host'>
   <parameter type-id='40332f20' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_hauberk_state_machine' mangled-name='type_hauberk_state_machine' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_hauberk_state_machine'>
   <parameter type-id='23fe778f' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_hauberk_read_mode' mangled-name='type_hauberk_read_mode' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_hauberk_read_mode'>
   <parameter type-id='c3b40b64' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_hauberk_command_id' mangled-name='type_hauberk_command_id' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_hauberk_command_id'>
   <parameter type-id='f9ea2577' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_WHOLE' mangled-name='constant_HAUBERK_WHOLE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_WHOLE'>
   <parameter type-id='bdb9bc37' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_FRAGMENT' mangled-name='constant_HAUBERK_FRAGMENT' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_FRAGMENT'>
   <parameter type-id='204c7920' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_LAST_FRAGMENT' mangled-name='constant_HAUBERK_LAST_FRAGMENT' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_LAST_FRAGMENT'>
   <parameter type-id='69955b75' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_CANCELLED' mangled-name='constant_HAUBERK_CANCELLED' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_CANCELLED'>
   <parameter type-id='2df02d06' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_COMMITTED' mangled-name='constant_HAUBERK_COMMITTED' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_COMMITTED'>
   <parameter type-id='bdb9bc37' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_NEVER' mangled-name='constant_HAUBERK_NEVER' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_NEVER'>
   <parameter type-id='204c7920' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_UNKNOWN' mangled-name='constant_HAUBERK_UNKNOWN' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_UNKNOWN'>
   <parameter type-id='69955b75' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_PREPARED' mangled-name='constant_HAUBERK_PREPARED' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_PREPARED'>
   <parameter type-id='bdb9bc37' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_ACTIVATED' mangled-name='constant_HAUBERK_ACTIVATED' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_ACTIVATED'>
   <parameter type-id='204c7920' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_ABORTED' mangled-name='constant_HAUBERK_ABORTED' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_ABORTED'>
   <parameter type-id='69955b75' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_EXPIRY_OWN' mangled-name='constant_HAUBERK_EXPIRY_OWN' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_EXPIRY_OWN'>
   <parameter type-id='bdb9bc37' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_EXPIRY_PEER' mangled-name='constant_HAUBERK_EXPIRY_PEER' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_EXPIRY_PEER'>
   <parameter type-id='204c7920' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_EXPIRY_ANCHOR' mangled-name='constant_HAUBERK_EXPIRY_ANCHOR' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_EXPIRY_ANCHOR'>
   <parameter type-id='69955b75' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_EXPIRY_QUORUM' mangled-name='constant_HAUBERK_EXPIRY_QUORUM' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_EXPIRY_QUORUM'>
   <parameter type-id='2df02d06' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_EVENT_VIEW' mangled-name='constant_HAUBERK_EVENT_VIEW' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_EVENT_VIEW'>
   <parameter type-id='204c7920' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_EVENT_MESSAGE' mangled-name='constant_HAUBERK_EVENT_MESSAGE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_EVENT_MESSAGE'>
   <parameter type-id='69955b75' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_EVENT_FILLER' mangled-name='constant_HAUBERK_EVENT_FILLER' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_EVENT_FILLER'>
   <parameter type-id='2df02d06' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_EVENT_OUTCOME' mangled-name='constant_HAUBERK_EVENT_OUTCOME' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_EVENT_OUTCOME'>
   <parameter type-id='67dc3fcb' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_EVENT_POLICY' mangled-name='constant_HAUBERK_EVENT_POLICY' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_EVENT_POLICY'>
   <parameter type-id='5a6e4c64' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_EVENT_EXPIRY' mangled-name='constant_HAUBERK_EVENT_EXPIRY' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_EVENT_EXPIRY'>
   <parameter type-id='16324809' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_EVENT_FAREWELL' mangled-name='constant_HAUBERK_EVENT_FAREWELL' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_EVENT_FAREWELL'>
   <parameter type-id='6812004a' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_EVENT_STREAM' mangled-name='constant_HAUBERK_EVENT_STREAM' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_EVENT_STREAM'>
   <parameter type-id='52d1ceb8' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_EVENT_STATE_REQUEST' mangled-name='constant_HAUBERK_EVENT_STATE_REQUEST' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_EVENT_STATE_REQUEST'>
   <parameter type-id='8fa0a9ef' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_OK' mangled-name='constant_HAUBERK_OK' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_OK'>
   <parameter type-id='bdb9bc37' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_NOT_PRIMARY' mangled-name='constant_HAUBERK_NOT_PRIMARY' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_NOT_PRIMARY'>
   <parameter type-id='204c7920' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_WINDOW_FULL' mangled-name='constant_HAUBERK_WINDOW_FULL' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_WINDOW_FULL'>
   <parameter type-id='69955b75' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_PAYLOAD_TOO_LARGE' mangled-name='constant_HAUBERK_PAYLOAD_TOO_LARGE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_PAYLOAD_TOO_LARGE'>
   <parameter type-id='2df02d06' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_TIMED_OUT' mangled-name='constant_HAUBERK_TIMED_OUT' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_TIMED_OUT'>
   <parameter type-id='67dc3fcb' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_BAD_OPTION' mangled-name='constant_HAUBERK_BAD_OPTION' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_BAD_OPTION'>
   <parameter type-id='5a6e4c64' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_BAD_FILE' mangled-name='constant_HAUBERK_BAD_FILE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_BAD_FILE'>
   <parameter type-id='16324809' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_BAD_CERTIFICATE' mangled-name='constant_HAUBERK_BAD_CERTIFICATE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_BAD_CERTIFICATE'>
   <parameter type-id='6812004a' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_ADDRESS_IN_USE' mangled-name='constant_HAUBERK_ADDRESS_IN_USE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_ADDRESS_IN_USE'>
   <parameter type-id='52d1ceb8' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_BAD_ADDRESS' mangled-name='constant_HAUBERK_BAD_ADDRESS' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_BAD_ADDRESS'>
   <parameter type-id='8fa0a9ef' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_NAME_IN_USE' mangled-name='constant_HAUBERK_NAME_IN_USE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_NAME_IN_USE'>
   <parameter type-id='3339fbca' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_REFUSED' mangled-name='constant_HAUBERK_REFUSED' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_REFUSED'>
   <parameter type-id='e15a4389' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_STATE_TRANSFER_NEEDED' mangled-name='constant_HAUBERK_STATE_TRANSFER_NEEDED' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_STATE_TRANSFER_NEEDED'>
   <parameter type-id='acf3d45c' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_EVICTED' mangled-name='constant_HAUBERK_EVICTED' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_EVICTED'>
   <parameter type-id='3a60fe43' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_CLOSED' mangled-name='constant_HAUBERK_CLOSED' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_CLOSED'>
   <parameter type-id='dfd6e85e' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_SUPERSEDED' mangled-name='constant_HAUBERK_SUPERSEDED' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_SUPERSEDED'>
   <parameter type-id='9d57e58d' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_INTERNAL' mangled-name='constant_HAUBERK_INTERNAL' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_INTERNAL'>
   <parameter type-id='eb7474a0' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_MISUSE' mangled-name='constant_HAUBERK_MISUSE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_MISUSE'>
   <parameter type-id='88e1b7b7' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_INTERRUPTED' mangled-name='constant_HAUBERK_INTERRUPTED' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_INTERRUPTED'>
   <parameter type-id='a4ad3727' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_RETRY' mangled-name='constant_HAUBERK_RETRY' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_RETRY'>
   <parameter type-id='204c7920' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_RECONFIGURE' mangled-name='constant_HAUBERK_RECONFIGURE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_RECONFIGURE'>
   <parameter type-id='69955b75' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_REJOIN' mangled-name='constant_HAUBERK_REJOIN' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_REJOIN'>
   <parameter type-id='2df02d06' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_TEXT' mangled-name='constant_HAUBERK_TEXT' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_TEXT'>
   <parameter type-id='bdb9bc37' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_BOOLEAN' mangled-name='constant_HAUBERK_BOOLEAN' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_BOOLEAN'>
   <parameter type-id='204c7920' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_INTEGER' mangled-name='constant_HAUBERK_INTEGER' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_INTEGER'>
   <parameter type-id='69955b75' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_DURATION' mangled-name='constant_HAUBERK_DURATION' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_DURATION'>
   <parameter type-id='2df02d06' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_FOREVER' mangled-name='constant_HAUBERK_FOREVER' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_FOREVER'>
   <parameter type-id='01f1dab2' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_WAIT_READ' mangled-name='constant_HAUBERK_WAIT_READ' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_WAIT_READ'>
   <parameter type-id='bdb9bc37' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_WAIT_WRITE' mangled-name='constant_HAUBERK_WAIT_WRITE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_WAIT_WRITE'>
   <parameter type-id='204c7920' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_WAIT_FINISH' mangled-name='constant_HAUBERK_WAIT_FINISH' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_WAIT_FINISH'>
   <parameter type-id='69955b75' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_LINK_MISSING' mangled-name='constant_HAUBERK_LINK_MISSING' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_LINK_MISSING'>
   <parameter type-id='bdb9bc37' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_LINK_ALONE' mangled-name='constant_HAUBERK_LINK_ALONE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_LINK_ALONE'>
   <parameter type-id='204c7920' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_LINK_AGREED' mangled-name='constant_HAUBERK_LINK_AGREED' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_LINK_AGREED'>
   <parameter type-id='69955b75' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_LINK_DISPUTED' mangled-name='constant_HAUBERK_LINK_DISPUTED' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_LINK_DISPUTED'>
   <parameter type-id='2df02d06' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_STATE_UNCHECKED' mangled-name='constant_HAUBERK_STATE_UNCHECKED' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_STATE_UNCHECKED'>
   <parameter type-id='bdb9bc37' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_STATE_VERIFIED' mangled-name='constant_HAUBERK_STATE_VERIFIED' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_STATE_VERIFIED'>
   <parameter type-id='204c7920' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_STATE_BACKUP' mangled-name='constant_HAUBERK_STATE_BACKUP' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_STATE_BACKUP'>
   <parameter type-id='69955b75' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_STATE_LOST' mangled-name='constant_HAUBERK_STATE_LOST' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_STATE_LOST'>
   <parameter type-id='2df02d06' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_STATE_UNVERIFIED' mangled-name='constant_HAUBERK_STATE_UNVERIFIED' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_STATE_UNVERIFIED'>
   <parameter type-id='67dc3fcb' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_STATE_FOREIGN' mangled-name='constant_HAUBERK_STATE_FOREIGN' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_STATE_FOREIGN'>
   <parameter type-id='5a6e4c64' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_LOG_ERROR' mangled-name='constant_HAUBERK_LOG_ERROR' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_LOG_ERROR'>
   <parameter type-id='bdb9bc37' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_LOG_WARNING' mangled-name='constant_HAUBERK_LOG_WARNING' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_LOG_WARNING'>
   <parameter type-id='204c7920' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_LOG_INFO' mangled-name='constant_HAUBERK_LOG_INFO' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_LOG_INFO'>
   <parameter type-id='69955b75' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_LOG_DEBUG' mangled-name='constant_HAUBERK_LOG_DEBUG' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_LOG_DEBUG'>
   <parameter type-id='2df02d06' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_UNTIL_STARTED' mangled-name='constant_HAUBERK_UNTIL_STARTED' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_UNTIL_STARTED'>
   <parameter type-id='bdb9bc37' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_UNTIL_WRITABLE' mangled-name='constant_HAUBERK_UNTIL_WRITABLE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_UNTIL_WRITABLE'>
   <parameter type-id='204c7920' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='constant_HAUBERK_UNTIL_ENDED' mangled-name='constant_HAUBERK_UNTIL_ENDED' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='constant_HAUBERK_UNTIL_ENDED'>
   <parameter type-id='69955b75' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_abi_in_HAUBERK_1' mangled-name='hauberk_abi_in_HAUBERK_1' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_abi_in_HAUBERK_1'>
   <parameter type-id='0838a534' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_allow_in_HAUBERK_1' mangled-name='hauberk_allow_in_HAUBERK_1' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_allow_in_HAUBERK_1'>
   <parameter type-id='757b7d45' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_begin_leaving_in_HAUBERK_1_2' mangled-name='hauberk_begin_leaving_in_HAUBERK_1_2' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_begin_leaving_in_HAUBERK_1_2'>
   <parameter type-id='93e87f5a' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_begin_leaving_within_in_HAUBERK_1_3' mangled-name='hauberk_begin_leaving_within_in_HAUBERK_1_3' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_begin_leaving_within_in_HAUBERK_1_3'>
   <parameter type-id='a293bef0' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_broadcast_in_HAUBERK_1' mangled-name='hauberk_broadcast_in_HAUBERK_1' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_broadcast_in_HAUBERK_1'>
   <parameter type-id='5d6b8249' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_broadcast_all_in_HAUBERK_1' mangled-name='hauberk_broadcast_all_in_HAUBERK_1' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_broadcast_all_in_HAUBERK_1'>
   <parameter type-id='0f561558' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_broadcast_async_in_HAUBERK_1_8' mangled-name='hauberk_broadcast_async_in_HAUBERK_1_8' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_broadcast_async_in_HAUBERK_1_8'>
   <parameter type-id='8185a46e' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_broadcast_from_in_HAUBERK_1_3' mangled-name='hauberk_broadcast_from_in_HAUBERK_1_3' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_broadcast_from_in_HAUBERK_1_3'>
   <parameter type-id='4b48c0e8' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_broadcast_gathered_in_HAUBERK_1_4' mangled-name='hauberk_broadcast_gathered_in_HAUBERK_1_4' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_broadcast_gathered_in_HAUBERK_1_4'>
   <parameter type-id='c3b7c80e' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_broadcast_urgent_in_HAUBERK_1_8' mangled-name='hauberk_broadcast_urgent_in_HAUBERK_1_8' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_broadcast_urgent_in_HAUBERK_1_8'>
   <parameter type-id='97f74dcb' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_call_when_primary_in_HAUBERK_1_3' mangled-name='hauberk_call_when_primary_in_HAUBERK_1_3' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_call_when_primary_in_HAUBERK_1_3'>
   <parameter type-id='a6aaf03d' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_call_when_receivable_in_HAUBERK_1_2' mangled-name='hauberk_call_when_receivable_in_HAUBERK_1_2' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_call_when_receivable_in_HAUBERK_1_2'>
   <parameter type-id='a6aaf03d' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_call_when_writable_in_HAUBERK_1_2' mangled-name='hauberk_call_when_writable_in_HAUBERK_1_2' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_call_when_writable_in_HAUBERK_1_2'>
   <parameter type-id='d178337b' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_change_policy_in_HAUBERK_1' mangled-name='hauberk_change_policy_in_HAUBERK_1' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_change_policy_in_HAUBERK_1'>
   <parameter type-id='fd2346cc' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_close_in_HAUBERK_1' mangled-name='hauberk_close_in_HAUBERK_1' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_close_in_HAUBERK_1'>
   <parameter type-id='6732bf7f' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_code_text_in_HAUBERK_1' mangled-name='hauberk_code_text_in_HAUBERK_1' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_code_text_in_HAUBERK_1'>
   <parameter type-id='36b5e028' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_condition_in_HAUBERK_1' mangled-name='hauberk_condition_in_HAUBERK_1' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_condition_in_HAUBERK_1'>
   <parameter type-id='7f416e10' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_evict_in_HAUBERK_1' mangled-name='hauberk_evict_in_HAUBERK_1' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_evict_in_HAUBERK_1'>
   <parameter type-id='ce627781' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_fence_in_HAUBERK_1' mangled-name='hauberk_fence_in_HAUBERK_1' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_fence_in_HAUBERK_1'>
   <parameter type-id='e99804e4' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_fence_async_in_HAUBERK_1_8' mangled-name='hauberk_fence_async_in_HAUBERK_1_8' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_fence_async_in_HAUBERK_1_8'>
   <parameter type-id='9855497b' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_force_half_in_HAUBERK_1_8' mangled-name='hauberk_force_half_in_HAUBERK_1_8' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_force_half_in_HAUBERK_1_8'>
   <parameter type-id='a293bef0' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_force_primary_in_HAUBERK_1' mangled-name='hauberk_force_primary_in_HAUBERK_1' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_force_primary_in_HAUBERK_1'>
   <parameter type-id='a293bef0' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_force_waiting_in_HAUBERK_1_8' mangled-name='hauberk_force_waiting_in_HAUBERK_1_8' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_force_waiting_in_HAUBERK_1_8'>
   <parameter type-id='7bf53bcc' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_free_in_HAUBERK_1' mangled-name='hauberk_free_in_HAUBERK_1' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_free_in_HAUBERK_1'>
   <parameter type-id='b9b212f5' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_get_applied_in_HAUBERK_1_3' mangled-name='hauberk_get_applied_in_HAUBERK_1_3' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_get_applied_in_HAUBERK_1_3'>
   <parameter type-id='87a620aa' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_get_links_in_HAUBERK_1' mangled-name='hauberk_get_links_in_HAUBERK_1' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_get_links_in_HAUBERK_1'>
   <parameter type-id='c51f0133' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_get_metric_in_HAUBERK_1_6' mangled-name='hauberk_get_metric_in_HAUBERK_1_6' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_get_metric_in_HAUBERK_1_6'>
   <parameter type-id='257e14ec' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_get_metrics_in_HAUBERK_1' mangled-name='hauberk_get_metrics_in_HAUBERK_1' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_get_metrics_in_HAUBERK_1'>
   <parameter type-id='97ea281e' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_get_notes_in_HAUBERK_1' mangled-name='hauberk_get_notes_in_HAUBERK_1' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_get_notes_in_HAUBERK_1'>
   <parameter type-id='ef2631e0' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_get_option_in_HAUBERK_1' mangled-name='hauberk_get_option_in_HAUBERK_1' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_get_option_in_HAUBERK_1'>
   <parameter type-id='53ed6ec7' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_get_option_now_in_HAUBERK_1_1' mangled-name='hauberk_get_option_now_in_HAUBERK_1_1' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_get_option_now_in_HAUBERK_1_1'>
   <parameter type-id='fb00e6f2' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_get_options_in_HAUBERK_1_8' mangled-name='hauberk_get_options_in_HAUBERK_1_8' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_get_options_in_HAUBERK_1_8'>
   <parameter type-id='ef2631e0' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_get_options_now_in_HAUBERK_1_1' mangled-name='hauberk_get_options_now_in_HAUBERK_1_1' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_get_options_now_in_HAUBERK_1_1'>
   <parameter type-id='65a541cf' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_get_port_in_HAUBERK_1' mangled-name='hauberk_get_port_in_HAUBERK_1' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_get_port_in_HAUBERK_1'>
   <parameter type-id='6598d888' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_get_prometheus_in_HAUBERK_1' mangled-name='hauberk_get_prometheus_in_HAUBERK_1' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_get_prometheus_in_HAUBERK_1'>
   <parameter type-id='65a541cf' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_get_view_in_HAUBERK_1' mangled-name='hauberk_get_view_in_HAUBERK_1' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_get_view_in_HAUBERK_1'>
   <parameter type-id='51afae2b' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_hold_in_HAUBERK_1_4' mangled-name='hauberk_hold_in_HAUBERK_1_4' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_hold_in_HAUBERK_1_4'>
   <parameter type-id='33859024' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_interrupt_in_HAUBERK_1_1' mangled-name='hauberk_interrupt_in_HAUBERK_1_1' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_interrupt_in_HAUBERK_1_1'>
   <parameter type-id='b9b212f5' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_isolate_in_HAUBERK_1_1' mangled-name='hauberk_isolate_in_HAUBERK_1_1' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_isolate_in_HAUBERK_1_1'>
   <parameter type-id='6732bf7f' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_join_in_HAUBERK_1' mangled-name='hauberk_join_in_HAUBERK_1' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_join_in_HAUBERK_1'>
   <parameter type-id='2d366e44' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_known_option_in_HAUBERK_1_8' mangled-name='hauberk_known_option_in_HAUBERK_1_8' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_known_option_in_HAUBERK_1_8'>
   <parameter type-id='f87b1790' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_leave_in_HAUBERK_1' mangled-name='hauberk_leave_in_HAUBERK_1' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_leave_in_HAUBERK_1'>
   <parameter type-id='a293bef0' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_leave_async_in_HAUBERK_1_11' mangled-name='hauberk_leave_async_in_HAUBERK_1_11' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_leave_async_in_HAUBERK_1_11'>
   <parameter type-id='b0031088' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_load_options_in_HAUBERK_1_3' mangled-name='hauberk_load_options_in_HAUBERK_1_3' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_load_options_in_HAUBERK_1_3'>
   <parameter type-id='ef2631e0' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_noted_generation_in_HAUBERK_1_11' mangled-name='hauberk_noted_generation_in_HAUBERK_1_11' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_noted_generation_in_HAUBERK_1_11'>
   <parameter type-id='5398921e' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_open_stream_in_HAUBERK_1' mangled-name='hauberk_open_stream_in_HAUBERK_1' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_open_stream_in_HAUBERK_1'>
   <parameter type-id='c9f93f3c' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_open_stream_async_in_HAUBERK_1_8' mangled-name='hauberk_open_stream_async_in_HAUBERK_1_8' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_open_stream_async_in_HAUBERK_1_8'>
   <parameter type-id='7b10462b' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_prepare_in_HAUBERK_1_11' mangled-name='hauberk_prepare_in_HAUBERK_1_11' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_prepare_in_HAUBERK_1_11'>
   <parameter type-id='de52afa4' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_read_in_HAUBERK_1_8' mangled-name='hauberk_read_in_HAUBERK_1_8' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_read_in_HAUBERK_1_8'>
   <parameter type-id='52f940ef' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_read_history_in_HAUBERK_1_8' mangled-name='hauberk_read_history_in_HAUBERK_1_8' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_read_history_in_HAUBERK_1_8'>
   <parameter type-id='4012c664' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_receive_in_HAUBERK_1' mangled-name='hauberk_receive_in_HAUBERK_1' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_receive_in_HAUBERK_1'>
   <parameter type-id='7b4215e5' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_reconnect_in_HAUBERK_1_3' mangled-name='hauberk_reconnect_in_HAUBERK_1_3' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_reconnect_in_HAUBERK_1_3'>
   <parameter type-id='93e87f5a' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_reload_in_HAUBERK_1_3' mangled-name='hauberk_reload_in_HAUBERK_1_3' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_reload_in_HAUBERK_1_3'>
   <parameter type-id='a293bef0' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_report_problem_in_HAUBERK_1_9' mangled-name='hauberk_report_problem_in_HAUBERK_1_9' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_report_problem_in_HAUBERK_1_9'>
   <parameter type-id='02770ebf' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_report_task_in_HAUBERK_1_10' mangled-name='hauberk_report_task_in_HAUBERK_1_10' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_report_task_in_HAUBERK_1_10'>
   <parameter type-id='757b7d44' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_save_left_out_in_HAUBERK_1_9' mangled-name='hauberk_save_left_out_in_HAUBERK_1_9' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_save_left_out_in_HAUBERK_1_9'>
   <parameter type-id='8609aaec' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_save_left_out_range_in_HAUBERK_1_9' mangled-name='hauberk_save_left_out_range_in_HAUBERK_1_9' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_save_left_out_range_in_HAUBERK_1_9'>
   <parameter type-id='0089a972' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_saved_in_HAUBERK_1_7' mangled-name='hauberk_saved_in_HAUBERK_1_7' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_saved_in_HAUBERK_1_7'>
   <parameter type-id='8609aaec' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_service_allow_in_HAUBERK_1_11' mangled-name='hauberk_service_allow_in_HAUBERK_1_11' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_service_allow_in_HAUBERK_1_11'>
   <parameter type-id='25d76ee1' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_service_back_up_in_HAUBERK_1_9' mangled-name='hauberk_service_back_up_in_HAUBERK_1_9' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_service_back_up_in_HAUBERK_1_9'>
   <parameter type-id='816fb941' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_service_begin_stopping_in_HAUBERK_1_11' mangled-name='hauberk_service_begin_stopping_in_HAUBERK_1_11' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_service_begin_stopping_in_HAUBERK_1_11'>
   <parameter type-id='3e3c7623' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_service_close_in_HAUBERK_1_8' mangled-name='hauberk_service_close_in_HAUBERK_1_8' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_service_close_in_HAUBERK_1_8'>
   <parameter type-id='e9d73b83' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_service_evict_in_HAUBERK_1_11' mangled-name='hauberk_service_evict_in_HAUBERK_1_11' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_service_evict_in_HAUBERK_1_11'>
   <parameter type-id='f2ffa2e5' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_service_get_position_in_HAUBERK_1_9' mangled-name='hauberk_service_get_position_in_HAUBERK_1_9' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_service_get_position_in_HAUBERK_1_9'>
   <parameter type-id='0838a535' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_service_get_prometheus_in_HAUBERK_1_8' mangled-name='hauberk_service_get_prometheus_in_HAUBERK_1_8' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_service_get_prometheus_in_HAUBERK_1_8'>
   <parameter type-id='80765123' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_service_get_time_in_HAUBERK_1_9' mangled-name='hauberk_service_get_time_in_HAUBERK_1_9' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_service_get_time_in_HAUBERK_1_9'>
   <parameter type-id='1db260e5' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_service_get_view_in_HAUBERK_1_8' mangled-name='hauberk_service_get_view_in_HAUBERK_1_8' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_service_get_view_in_HAUBERK_1_8'>
   <parameter type-id='58e7ee0f' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_service_launch_in_HAUBERK_1_11' mangled-name='hauberk_service_launch_in_HAUBERK_1_11' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_service_launch_in_HAUBERK_1_11'>
   <parameter type-id='3d8df656' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_service_open_session_in_HAUBERK_1_8' mangled-name='hauberk_service_open_session_in_HAUBERK_1_8' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_service_open_session_in_HAUBERK_1_8'>
   <parameter type-id='972e4cf0' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_service_open_session_async_in_HAUBERK_1_11' mangled-name='hauberk_service_open_session_async_in_HAUBERK_1_11' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_service_open_session_async_in_HAUBERK_1_11'>
   <parameter type-id='de238f4e' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_service_read_in_HAUBERK_1_8' mangled-name='hauberk_service_read_in_HAUBERK_1_8' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_service_read_in_HAUBERK_1_8'>
   <parameter type-id='8c672a3e' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_service_read_async_in_HAUBERK_1_9' mangled-name='hauberk_service_read_async_in_HAUBERK_1_9' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_service_read_async_in_HAUBERK_1_9'>
   <parameter type-id='e6afa21c' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_service_read_async_within_in_HAUBERK_1_11' mangled-name='hauberk_service_read_async_within_in_HAUBERK_1_11' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_service_read_async_within_in_HAUBERK_1_11'>
   <parameter type-id='1483172b' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_service_read_with_in_HAUBERK_1_9' mangled-name='hauberk_service_read_with_in_HAUBERK_1_9' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_service_read_with_in_HAUBERK_1_9'>
   <parameter type-id='98a1fb52' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_service_report_problem_in_HAUBERK_1_11' mangled-name='hauberk_service_report_problem_in_HAUBERK_1_11' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_service_report_problem_in_HAUBERK_1_11'>
   <parameter type-id='fba42ecb' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_service_report_task_in_HAUBERK_1_11' mangled-name='hauberk_service_report_task_in_HAUBERK_1_11' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_service_report_task_in_HAUBERK_1_11'>
   <parameter type-id='25d76ee0' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_service_set_options_in_HAUBERK_1_8' mangled-name='hauberk_service_set_options_in_HAUBERK_1_8' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_service_set_options_in_HAUBERK_1_8'>
   <parameter type-id='25d76ee1' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_service_start_in_HAUBERK_1_8' mangled-name='hauberk_service_start_in_HAUBERK_1_8' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_service_start_in_HAUBERK_1_8'>
   <parameter type-id='3d8df656' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_service_stop_in_HAUBERK_1_8' mangled-name='hauberk_service_stop_in_HAUBERK_1_8' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_service_stop_in_HAUBERK_1_8'>
   <parameter type-id='3e3c7623' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_service_submit_in_HAUBERK_1_8' mangled-name='hauberk_service_submit_in_HAUBERK_1_8' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_service_submit_in_HAUBERK_1_8'>
   <parameter type-id='e047479d' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_service_submit_async_in_HAUBERK_1_8' mangled-name='hauberk_service_submit_async_in_HAUBERK_1_8' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_service_submit_async_in_HAUBERK_1_8'>
   <parameter type-id='f803e0ef' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_service_submit_async_within_in_HAUBERK_1_11' mangled-name='hauberk_service_submit_async_within_in_HAUBERK_1_11' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_service_submit_async_within_in_HAUBERK_1_11'>
   <parameter type-id='4f067240' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_service_transfer_leadership_in_HAUBERK_1_11' mangled-name='hauberk_service_transfer_leadership_in_HAUBERK_1_11' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_service_transfer_leadership_in_HAUBERK_1_11'>
   <parameter type-id='25d76ee1' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_service_wait_in_HAUBERK_1_8' mangled-name='hauberk_service_wait_in_HAUBERK_1_8' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_service_wait_in_HAUBERK_1_8'>
   <parameter type-id='30077d7e' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_service_wait_async_in_HAUBERK_1_11' mangled-name='hauberk_service_wait_async_in_HAUBERK_1_11' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_service_wait_async_in_HAUBERK_1_11'>
   <parameter type-id='55d7d40b' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_service_wait_until_in_HAUBERK_1_11' mangled-name='hauberk_service_wait_until_in_HAUBERK_1_11' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_service_wait_until_in_HAUBERK_1_11'>
   <parameter type-id='40b79a18' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_set_desynced_in_HAUBERK_1_5' mangled-name='hauberk_set_desynced_in_HAUBERK_1_5' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_set_desynced_in_HAUBERK_1_5'>
   <parameter type-id='a293beef' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_set_option_in_HAUBERK_1' mangled-name='hauberk_set_option_in_HAUBERK_1' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_set_option_in_HAUBERK_1'>
   <parameter type-id='ce627781' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_set_options_in_HAUBERK_1_4' mangled-name='hauberk_set_options_in_HAUBERK_1_4' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_set_options_in_HAUBERK_1_4'>
   <parameter type-id='757b7d45' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_set_weight_in_HAUBERK_1' mangled-name='hauberk_set_weight_in_HAUBERK_1' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_set_weight_in_HAUBERK_1'>
   <parameter type-id='ab9bf67e' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_stream_call_when_in_HAUBERK_1_8' mangled-name='hauberk_stream_call_when_in_HAUBERK_1_8' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_stream_call_when_in_HAUBERK_1_8'>
   <parameter type-id='750a70fd' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_stream_close_in_HAUBERK_1' mangled-name='hauberk_stream_close_in_HAUBERK_1' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_stream_close_in_HAUBERK_1'>
   <parameter type-id='ac6725ff' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_stream_finish_in_HAUBERK_1' mangled-name='hauberk_stream_finish_in_HAUBERK_1' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_stream_finish_in_HAUBERK_1'>
   <parameter type-id='d7497f1a' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_stream_get_peer_in_HAUBERK_1_2' mangled-name='hauberk_stream_get_peer_in_HAUBERK_1_2' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_stream_get_peer_in_HAUBERK_1_2'>
   <parameter type-id='377c2d28' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_stream_get_purpose_in_HAUBERK_1_8' mangled-name='hauberk_stream_get_purpose_in_HAUBERK_1_8' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_stream_get_purpose_in_HAUBERK_1_8'>
   <parameter type-id='377c2d28' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_stream_read_in_HAUBERK_1' mangled-name='hauberk_stream_read_in_HAUBERK_1' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_stream_read_in_HAUBERK_1'>
   <parameter type-id='703d74ae' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_stream_set_rate_in_HAUBERK_1' mangled-name='hauberk_stream_set_rate_in_HAUBERK_1' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_stream_set_rate_in_HAUBERK_1'>
   <parameter type-id='e0ae9732' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_stream_write_in_HAUBERK_1' mangled-name='hauberk_stream_write_in_HAUBERK_1' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_stream_write_in_HAUBERK_1'>
   <parameter type-id='70c128fa' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_stream_write_some_in_HAUBERK_1_8' mangled-name='hauberk_stream_write_some_in_HAUBERK_1_8' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_stream_write_some_in_HAUBERK_1_8'>
   <parameter type-id='81c062f7' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_transfer_leadership_in_HAUBERK_1_8' mangled-name='hauberk_transfer_leadership_in_HAUBERK_1_8' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_transfer_leadership_in_HAUBERK_1_8'>
   <parameter type-id='757b7d45' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_version_in_HAUBERK_1' mangled-name='hauberk_version_in_HAUBERK_1' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_version_in_HAUBERK_1'>
   <parameter type-id='e5f872ed' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_wait_primary_in_HAUBERK_1_3' mangled-name='hauberk_wait_primary_in_HAUBERK_1_3' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_wait_primary_in_HAUBERK_1_3'>
   <parameter type-id='a293bef0' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_wait_writable_in_HAUBERK_1' mangled-name='hauberk_wait_writable_in_HAUBERK_1' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_wait_writable_in_HAUBERK_1'>
   <parameter type-id='9ec03431' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_watch_progress_in_HAUBERK_1_8' mangled-name='hauberk_watch_progress_in_HAUBERK_1_8' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_watch_progress_in_HAUBERK_1_8'>
   <parameter type-id='9e666951' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='hauberk_write_in_HAUBERK_1_8' mangled-name='hauberk_write_in_HAUBERK_1_8' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='hauberk_write_in_HAUBERK_1_8'>
   <parameter type-id='a0327933' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-type size-in-bits='64' id='403dbc71'>
   <return type-id='80f4b756' />
  </function-type>
  <function-type size-in-bits='64' id='cacf0f16'>
   <parameter type-id='95e97e5e' />
   <return type-id='80f4b756' />
  </function-type>
  <function-type size-in-bits='64' id='fff00366'>
   <parameter type-id='b59d7dce' />
   <return type-id='e826c2d1' />
  </function-type>
  <function-type size-in-bits='64' id='276427e1'>
   <return type-id='9da381c4' />
  </function-type>
  <function-type size-in-bits='64' id='5c938b2e'>
   <parameter type-id='80f4b756' />
   <parameter type-id='7d3cd834' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='3e97bc93'>
   <parameter type-id='80f4b756' />
   <parameter type-id='80f4b756' />
   <parameter type-id='7d3cd834' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='36e2ed42'>
   <parameter type-id='80f4b756' />
   <parameter type-id='7d9ef387' />
   <parameter type-id='b7f9d8e6' />
   <parameter type-id='eaa32e2f' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='b54c29ca'>
   <parameter type-id='80f4b756' />
   <parameter type-id='3adaa2f8' />
   <parameter type-id='7d9ef387' />
   <parameter type-id='67fdd74b' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='ec5d255c'>
   <parameter type-id='80f4b756' />
   <parameter type-id='c574043e' />
   <parameter type-id='7d9ef387' />
   <parameter type-id='eae75fdb' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='b9dda1fc'>
   <parameter type-id='80f4b756' />
   <parameter type-id='5d6479ae' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='f4233263'>
   <parameter type-id='1c954643' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='28765ae3'>
   <parameter type-id='1c954643' />
   <parameter type-id='7d3cd834' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='c2e52218'>
   <parameter type-id='1c954643' />
   <parameter type-id='80f4b756' />
   <parameter type-id='7d3cd834' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='883324d5'>
   <parameter type-id='1c954643' />
   <parameter type-id='80f4b756' />
   <parameter type-id='80f4b756' />
   <parameter type-id='9da381c4' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='6d5542fa'>
   <parameter type-id='1c954643' />
   <parameter type-id='80f4b756' />
   <parameter type-id='80f4b756' />
   <parameter type-id='9da381c4' />
   <parameter type-id='93239b44' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='c89c1617'>
   <parameter type-id='1c954643' />
   <parameter type-id='80f4b756' />
   <parameter type-id='80f4b756' />
   <parameter type-id='9da381c4' />
   <parameter type-id='16154b15' />
   <parameter type-id='eaa32e2f' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='88da2432'>
   <parameter type-id='1c954643' />
   <parameter type-id='80f4b756' />
   <parameter type-id='7408d286' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='04b7be2b'>
   <parameter type-id='1c954643' />
   <parameter type-id='80f4b756' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='84a8f232'>
   <parameter type-id='1c954643' />
   <parameter type-id='80f4b756' />
   <parameter type-id='95e97e5e' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='84a8f233'>
   <parameter type-id='1c954643' />
   <parameter type-id='80f4b756' />
   <parameter type-id='9da381c4' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='2405b4aa'>
   <parameter type-id='1c954643' />
   <parameter type-id='80f4b756' />
   <parameter type-id='95e97e5e' />
   <parameter type-id='9da381c4' />
   <parameter type-id='7d3cd834' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='5cfc7e24'>
   <parameter type-id='1c954643' />
   <parameter type-id='80f4b756' />
   <parameter type-id='8f92235e' />
   <parameter type-id='9da381c4' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='bca7928e'>
   <parameter type-id='1c954643' />
   <parameter type-id='be7c9d32' />
   <parameter type-id='b59d7dce' />
   <parameter type-id='5d6479ae' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='5232e944'>
   <parameter type-id='1c954643' />
   <parameter type-id='be7c9d32' />
   <parameter type-id='b59d7dce' />
   <parameter type-id='9c313c2d' />
   <parameter type-id='5d6479ae' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='340bdfbf'>
   <parameter type-id='1c954643' />
   <parameter type-id='a248132a' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='74333b37'>
   <parameter type-id='1c954643' />
   <parameter type-id='ab1090cc' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='4a885a88'>
   <parameter type-id='1c954643' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='174a295c'>
   <parameter type-id='1c954643' />
   <parameter type-id='57cb7995' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='4d9116a0'>
   <parameter type-id='1c954643' />
   <parameter type-id='1a88f653' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='715b4696'>
   <parameter type-id='1c954643' />
   <parameter type-id='40a3f6a3' />
   <parameter type-id='eaa32e2f' />
   <parameter type-id='9da381c4' />
   <parameter type-id='5d6479ae' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='18254ef9'>
   <parameter type-id='1c954643' />
   <parameter type-id='9da381c4' />
   <parameter type-id='79f2cc07' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='bf2e9263'>
   <parameter type-id='1c954643' />
   <parameter type-id='95e97e5e' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='bf2e9264'>
   <parameter type-id='1c954643' />
   <parameter type-id='9da381c4' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='20340682'>
   <parameter type-id='1c954643' />
   <parameter type-id='9da381c4' />
   <parameter type-id='5d6479ae' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='080e1456'>
   <parameter type-id='1c954643' />
   <parameter type-id='9da381c4' />
   <parameter type-id='d5daf2fe' />
   <parameter type-id='eaa32e2f' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='bd2aa516'>
   <parameter type-id='1c954643' />
   <parameter type-id='8a121f49' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='ec59c24a'>
   <parameter type-id='1c954643' />
   <parameter type-id='9c313c2d' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='72888d7d'>
   <parameter type-id='1c954643' />
   <parameter type-id='b59d7dce' />
   <parameter type-id='9da381c4' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='88ae1170'>
   <parameter type-id='1c954643' />
   <parameter type-id='9c313c2d' />
   <parameter type-id='9c313c2d' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='0e54d0b7'>
   <parameter type-id='1c954643' />
   <parameter type-id='b59d7dce' />
   <parameter type-id='b7f9d8e6' />
   <parameter type-id='eaa32e2f' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='a4700c61'>
   <parameter type-id='1c954643' />
   <parameter type-id='b7f9d8e6' />
   <parameter type-id='eaa32e2f' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='a359eb2d'>
   <parameter type-id='1c954643' />
   <parameter type-id='df55c5ec' />
   <parameter type-id='eaa32e2f' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='b04e6d6f'>
   <parameter type-id='1c954643' />
   <parameter type-id='dd8842d8' />
   <parameter type-id='eaa32e2f' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='f9578e1a'>
   <parameter type-id='1c954643' />
   <parameter type-id='63e171df' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='9a01daf5'>
   <parameter type-id='1c954643' />
   <parameter type-id='eaa32e2f' />
   <parameter type-id='b59d7dce' />
   <parameter type-id='5d6479ae' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='e7668987'>
   <parameter type-id='1c954643' />
   <parameter type-id='eaa32e2f' />
   <parameter type-id='b59d7dce' />
   <parameter type-id='9c313c2d' />
   <parameter type-id='5d6479ae' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='ac40aa6c'>
   <parameter type-id='1c954643' />
   <parameter type-id='eaa32e2f' />
   <parameter type-id='b59d7dce' />
   <parameter type-id='a84a21bc' />
   <parameter type-id='eaa32e2f' />
   <parameter type-id='5d6479ae' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='212c4aa2'>
   <parameter type-id='2e5d975e' />
   <parameter type-id='9c313c2d' />
   <parameter type-id='56c90630' />
   <parameter type-id='eaa32e2f' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='3b3695f3'>
   <parameter type-id='d4c0cd63' />
   <parameter type-id='eaa32e2f' />
   <parameter type-id='b59d7dce' />
   <parameter type-id='78c01427' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='3dc76f1f'>
   <parameter type-id='700135b3' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='d3a34fef'>
   <parameter type-id='700135b3' />
   <parameter type-id='7d3cd834' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='5a3b3541'>
   <parameter type-id='700135b3' />
   <parameter type-id='80f4b756' />
   <parameter type-id='80f4b756' />
   <parameter type-id='9da381c4' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='8937d3df'>
   <parameter type-id='700135b3' />
   <parameter type-id='80f4b756' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='8336d6d6'>
   <parameter type-id='700135b3' />
   <parameter type-id='80f4b756' />
   <parameter type-id='95e97e5e' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='8336d6d7'>
   <parameter type-id='700135b3' />
   <parameter type-id='80f4b756' />
   <parameter type-id='9da381c4' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='13f79f75'>
   <parameter type-id='700135b3' />
   <parameter type-id='80f4b756' />
   <parameter type-id='9da381c4' />
   <parameter type-id='5d6479ae' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='dad68f11'>
   <parameter type-id='700135b3' />
   <parameter type-id='f6f32ff8' />
   <parameter type-id='eaa32e2f' />
   <parameter type-id='b59d7dce' />
   <parameter type-id='9da381c4' />
   <parameter type-id='f62b4cc8' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='e4e0079e'>
   <parameter type-id='700135b3' />
   <parameter type-id='f6f32ff8' />
   <parameter type-id='eaa32e2f' />
   <parameter type-id='b59d7dce' />
   <parameter type-id='9da381c4' />
   <parameter type-id='435497f9' />
   <parameter type-id='eaa32e2f' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='e54d45b3'>
   <parameter type-id='700135b3' />
   <parameter type-id='f6f32ff8' />
   <parameter type-id='eaa32e2f' />
   <parameter type-id='b59d7dce' />
   <parameter type-id='435497f9' />
   <parameter type-id='eaa32e2f' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='d2d165b8'>
   <parameter type-id='700135b3' />
   <parameter type-id='74b3fc35' />
   <parameter type-id='b7f9d8e6' />
   <parameter type-id='eaa32e2f' />
   <parameter type-id='9da381c4' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='10fb7353'>
   <parameter type-id='700135b3' />
   <parameter type-id='ab1090cc' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='72aa36e4'>
   <parameter type-id='700135b3' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='7bfcc5af'>
   <parameter type-id='700135b3' />
   <parameter type-id='9da381c4' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='2e13d426'>
   <parameter type-id='700135b3' />
   <parameter type-id='95e97e5e' />
   <parameter type-id='9da381c4' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='58fbb0a7'>
   <parameter type-id='700135b3' />
   <parameter type-id='95e97e5e' />
   <parameter type-id='9da381c4' />
   <parameter type-id='d5daf2fe' />
   <parameter type-id='eaa32e2f' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='d886cc96'>
   <parameter type-id='700135b3' />
   <parameter type-id='9da381c4' />
   <parameter type-id='5d6479ae' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='f132745c'>
   <parameter type-id='700135b3' />
   <parameter type-id='9da381c4' />
   <parameter type-id='dd8842d8' />
   <parameter type-id='eaa32e2f' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='176e0ef7'>
   <parameter type-id='700135b3' />
   <parameter type-id='b7f9d8e6' />
   <parameter type-id='9da381c4' />
   <parameter type-id='d5daf2fe' />
   <parameter type-id='eaa32e2f' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='e27ad032'>
   <parameter type-id='700135b3' />
   <parameter type-id='b7f9d8e6' />
   <parameter type-id='d5daf2fe' />
   <parameter type-id='eaa32e2f' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='0e718dfc'>
   <parameter type-id='700135b3' />
   <parameter type-id='b7f9d8e6' />
   <parameter type-id='eaa32e2f' />
   <parameter type-id='9da381c4' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='5e2aafe3'>
   <parameter type-id='3d3d1206' />
   <parameter type-id='80f4b756' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='ca6bb8fe'>
   <parameter type-id='3d3d1206' />
   <parameter type-id='7d3cd834' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='4b0bcf60'>
   <parameter type-id='3d3d1206' />
   <parameter type-id='9da381c4' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='6e910ca9'>
   <parameter type-id='3d3d1206' />
   <parameter type-id='95e97e5e' />
   <parameter type-id='b7f9d8e6' />
   <parameter type-id='eaa32e2f' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='d5aa0d80'>
   <parameter type-id='3d3d1206' />
   <parameter type-id='9c313c2d' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='f0c18a20'>
   <parameter type-id='3d3d1206' />
   <parameter type-id='eaa32e2f' />
   <parameter type-id='b59d7dce' />
   <parameter type-id='9da381c4' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='de891b54'>
   <parameter type-id='3d3d1206' />
   <parameter type-id='eaa32e2f' />
   <parameter type-id='b59d7dce' />
   <parameter type-id='9da381c4' />
   <parameter type-id='78c01427' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='c324ee9b'>
   <parameter type-id='3d3d1206' />
   <parameter type-id='eaa32e2f' />
   <parameter type-id='b59d7dce' />
   <parameter type-id='78c01427' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='0fe0c7c7'>
   <parameter type-id='c006e7bf' />
   <parameter type-id='eaa32e2f' />
   <parameter type-id='b59d7dce' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='9b634486'>
   <parameter type-id='95e97e5e' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='9efbfb11'>
   <parameter type-id='eaa32e2f' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='09f3a308'>
   <parameter type-id='eaa32e2f' />
   <parameter type-id='80f4b756' />
   <parameter type-id='26a90f95' />
   <parameter type-id='b59d7dce' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='dd68c09f'>
   <parameter type-id='eaa32e2f' />
   <parameter type-id='82a7ee21' />
   <parameter type-id='26a90f95' />
   <parameter type-id='b59d7dce' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='9d4bf892'>
   <parameter type-id='eaa32e2f' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='c2c49f58'>
   <parameter type-id='eaa32e2f' />
   <parameter type-id='2e5d975e' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='247acb65'>
   <parameter type-id='eaa32e2f' />
   <parameter type-id='d4c0cd63' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='b9c0c02f'>
   <parameter type-id='eaa32e2f' />
   <parameter type-id='3d3d1206' />
   <parameter type-id='1a88f653' />
   <parameter type-id='9cd6931c' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='cc181815'>
   <parameter type-id='eaa32e2f' />
   <parameter type-id='c006e7bf' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='b51e73b9'>
   <parameter type-id='eaa32e2f' />
   <parameter type-id='eaa32e2f' />
   <parameter type-id='c006e7bf' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='ca4f66ef'>
   <parameter type-id='eaa32e2f' />
   <parameter type-id='eaa32e2f' />
   <parameter type-id='b59d7dce' />
   <return type-id='9da381c4' />
  </function-type>
  <function-type size-in-bits='64' id='9a69e267'>
   <parameter type-id='eaa32e2f' />
   <parameter type-id='eaa32e2f' />
   <parameter type-id='b59d7dce' />
   <parameter type-id='c006e7bf' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='4971bc98'>
   <parameter type-id='eaa32e2f' />
   <parameter type-id='eaa32e2f' />
   <parameter type-id='b59d7dce' />
   <parameter type-id='95e97e5e' />
   <return type-id='95e97e5e' />
  </function-type>
  <function-type size-in-bits='64' id='ae2eaa42'>
   <return type-id='8f92235e' />
  </function-type>
  <function-type size-in-bits='64' id='ae2eaa43'>
   <return type-id='9c313c2d' />
  </function-type>
  <function-type size-in-bits='64' id='2ea97d28'>
   <parameter type-id='eaa32e2f' />
   <return type-id='9c313c2d' />
  </function-type>
  <function-type size-in-bits='64' id='ed912ee7'>
   <parameter type-id='eaa32e2f' />
   <parameter type-id='13956559' />
   <parameter type-id='b59d7dce' />
   <parameter type-id='6f87368c' />
   <parameter type-id='b59d7dce' />
   <return type-id='b59d7dce' />
  </function-type>
  <function-type size-in-bits='64' id='c5c76c9c'>
   <parameter type-id='eaa32e2f' />
   <return type-id='48b5725f' />
  </function-type>
  <function-type size-in-bits='64' id='39ec05a6'>
   <parameter type-id='eaa32e2f' />
   <parameter type-id='26a90f95' />
   <parameter type-id='b59d7dce' />
   <return type-id='48b5725f' />
  </function-type>
  <function-type size-in-bits='64' id='cbfeef0d'>
   <parameter type-id='eaa32e2f' />
   <parameter type-id='be7c9d32' />
   <parameter type-id='413146e9' />
   <return type-id='48b5725f' />
  </function-type>
  <function-type size-in-bits='64' id='f260babc'>
   <parameter type-id='eaa32e2f' />
   <parameter type-id='413146e9' />
   <return type-id='48b5725f' />
  </function-type>
  <function-type size-in-bits='64' id='eb6ee11e'>
   <parameter type-id='eaa32e2f' />
   <parameter type-id='1b776417' />
   <return type-id='48b5725f' />
  </function-type>
  <function-type size-in-bits='64' id='0ecf5ba1'>
   <parameter type-id='eaa32e2f' />
   <parameter type-id='5754002e' />
   <return type-id='48b5725f' />
  </function-type>
  <function-type size-in-bits='64' id='392c0f7a'>
   <parameter type-id='eaa32e2f' />
   <parameter type-id='f8bec743' />
   <return type-id='48b5725f' />
  </function-type>
  <function-type size-in-bits='64' id='fc210ed1'>
   <parameter type-id='eaa32e2f' />
   <parameter type-id='71cddbae' />
   <return type-id='48b5725f' />
  </function-type>
  <function-type size-in-bits='64' id='c9f9ffea'>
   <parameter type-id='eaa32e2f' />
   <parameter type-id='71cddbae' />
   <parameter type-id='80f4b756' />
   <return type-id='48b5725f' />
  </function-type>
  <function-type size-in-bits='64' id='469ce3c2'>
   <parameter type-id='eaa32e2f' />
   <parameter type-id='cd1bf5f3' />
   <return type-id='48b5725f' />
  </function-type>
  <function-type size-in-bits='64' id='1df336f9'>
   <parameter type-id='eaa32e2f' />
   <parameter type-id='3d3d1206' />
   <parameter type-id='413146e9' />
   <return type-id='48b5725f' />
  </function-type>
  <function-type size-in-bits='64' id='2922fb19'>
   <parameter type-id='eaa32e2f' />
   <parameter type-id='95e97e5e' />
   <return type-id='48b5725f' />
  </function-type>
  <function-type size-in-bits='64' id='60d93f92'>
   <parameter type-id='eaa32e2f' />
   <parameter type-id='95e97e5e' />
   <parameter type-id='80f4b756' />
   <return type-id='48b5725f' />
  </function-type>
  <function-type size-in-bits='64' id='ce754d06'>
   <parameter type-id='eaa32e2f' />
   <parameter type-id='9c313c2d' />
   <parameter type-id='413146e9' />
   <return type-id='48b5725f' />
  </function-type>
  <function-type size-in-bits='64' id='80a0d3f5'>
   <parameter type-id='eaa32e2f' />
   <parameter type-id='b7f9d8e6' />
   <parameter type-id='eaa32e2f' />
   <return type-id='48b5725f' />
  </function-type>
  <function-type size-in-bits='64' id='c039af2e'>
   <parameter type-id='eaa32e2f' />
   <parameter type-id='eaa32e2f' />
   <return type-id='48b5725f' />
  </function-type>
  <function-type size-in-bits='64' id='cd5d79f4'>
   <parameter type-id='eaa32e2f' />
   <return type-id='eaa32e2f' />
  </function-type>
 </abi-instr>
</abi-corpus>
