/** The keywords of keepalived.conf(5) that the lab does not implement. Any other unknown word is an error. */

const KEYWORDS: ReadonlySet<string> = new Set(
  `accept bfd_instance check_unicast_src child_wait_time config_save_dir data_use_instance dbus_service_name debug
  default_interface dont_track_primary down_timer_adverts dynamic_interfaces enable_dbus enable_traps
  fifo_write_vrrp_states_on_reload global_tracking gna_interval higher_prio_send_advert include include_check includea
  includeb includem includer includew init_fail instance kernel_rx_buf_size linkbeat_interfaces linkbeat_use_polling
  log_unknown_vrids lower_prio_no_advert max_auto_priority mcast_dst_ip min_auto_priority_delay namespace_with_ipsets
  native_ipv6 net_namespace net_namespace_ipvs no_accept no_checker_emails no_email_faults notification_email
  notification_email_from notify_deleted notify_fifo notify_fifo_script notify_master_rx_lower_pri
  notify_priority_changes old_unicast_checksum process_name process_names promote_secondaries random_seed
  reload_check_config reload_file reload_time_file shutdown_script shutdown_script_timeout skip_check_adv_addr
  snmp_socket startup_script startup_script_timeout static_ipaddress static_routes static_rules strict_mode
  tmp_config_directory track_bfd track_file track_group track_interface track_process track_src_ip umask
  unicast_fault_no_peer unicast_ttl use_ipvlan use_pid_dir use_vmac use_vmac_addr version virtual_ipaddress_excluded
  virtual_routes virtual_rules virtual_server virtual_server_group vrf vrrp_check_unicast_src vrrp_cpu_affinity
  vrrp_down_timer_adverts vrrp_gna_interval vrrp_higher_prio_send_advert vrrp_ipsets vrrp_iptables
  vrrp_lower_prio_no_advert vrrp_mcast_group4 vrrp_mcast_group6 vrrp_min_garp vrrp_no_swap vrrp_priority
  vrrp_process_name vrrp_rlimit_rttime vrrp_rt_priority vrrp_skip_check_adv_addr vrrp_startup_delay vrrp_strict
  vrrp_sync_group vrrp_track_file vrrp_track_process vrrp_version SSL`.split(/\s+/),
);
const FAMILIES =
  /^((bfd|checker|enable_snmp|garp|lvs|process_monitor|smtp|vmac|vrrp_(garp|netlink|notify|rx_bufs))_\w+|nftables\w*)$/;

export const isOtherKeyword = (word: string): boolean => KEYWORDS.has(word) || FAMILIES.test(word);
