<abi-corpus version='2.1' architecture='elf-amd-x86_64'>
 <elf-function-symbols>
  <elf-symbol name='symbol_ZN7hauberk10parse_uuidESt17basic_string_viewIcSt11char_traitsIcEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk14error_categoryEv' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk16noted_generationERKNSt7__cxx1112basic_stringIcSt11char_traitsIcESaIcEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk18condition_categoryEv' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group10force_halfENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group10set_optionESt17basic_string_viewIcSt11char_traitsIcEES4_NSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group10set_weightESt17basic_string_viewIcSt11char_traitsIcEEjNSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group11open_streamESt17basic_string_viewIcSt11char_traitsIcEES4_NSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group11open_streamESt17basic_string_viewIcSt11char_traitsIcEES4_NSt6chrono8durationIlSt5ratioILl1ELl1000EEEESt8functionIFvNS_6resultINS_6streamEEEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group11report_taskESt17basic_string_viewIcSt11char_traitsIcEEb' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group11set_optionsESt17basic_string_viewIcSt11char_traitsIcEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group12set_desyncedEb' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group12wait_primaryENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group13begin_leavingENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group13begin_leavingEv' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group13change_policyB5cxx11ESt17basic_string_viewIcSt11char_traitsIcEEbNSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group13force_primaryENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group13save_left_outEm' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group13save_left_outEmm' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group13wait_writableEmNSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group14broadcast_fromERKSt8functionIFNS_6resultImEESt4spanISt4byteLm18446744073709551615EEEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group14report_problemESt17basic_string_viewIcSt11char_traitsIcEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group14watch_progressESt8functionIFNS_20application_progressEvEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group16broadcast_urgentESt4spanIKSt4byteLm18446744073709551615EEm' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group17call_when_primaryESt8functionIFvvEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group18broadcast_gatheredESt4spanIKS1_IKSt4byteLm18446744073709551615EELm18446744073709551615EEm' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group18call_when_writableEmSt8functionIFvvEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group19transfer_leadershipESt17basic_string_viewIcSt11char_traitsIcEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group20call_when_receivableESt8functionIFvvEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group4joinERKNS_6configESt8optionalINS_18recovered_positionEENS_4hostE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group4joinERKNS_6configESt8optionalINS_18recovered_positionEENS_4hostERKSt8functionIFbRKS8_IFNS_6resultIvEEmRKS8_IFvRKSt7variantIJNS_4viewENS_6policyENS_7messageENS_6fillerENS_7outcomeENS_6expiryENS_6streamENS_13state_requestENS_8farewellEEEEEEEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group5allowESt17basic_string_viewIcSt11char_traitsIcEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group5evictESt17basic_string_viewIcSt11char_traitsIcEES4_NSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group5fenceENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group5fenceESt8functionIFvNS_6resultImEEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group5leaveENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group5leaveENSt6chrono8durationIlSt5ratioILl1ELl1000EEEESt8functionIFvNS_6resultIvEEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group5savedEm' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group6reloadENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group7isolateEv' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group7prepareERKNS_6configENS_4hostERKSt8functionIFvvEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group7receiveENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group7receiveEv' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group9broadcastESt4spanIKS1_IKSt4byteLm18446744073709551615EELm18446744073709551615EE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group9broadcastESt4spanIKSt4byteLm18446744073709551615EE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group9broadcastESt4spanIKSt4byteLm18446744073709551615EESt8functionIFvRKNS_7outcomeEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5group9reconnectEv' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5groupC1EOS0_' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5groupC1ESt10unique_ptrINS0_4implESt14default_deleteIS2_EE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5groupC2EOS0_' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5groupC2ESt10unique_ptrINS0_4implESt14default_deleteIS2_EE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5groupD1Ev' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5groupD2Ev' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk5groupaSEOS0_' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk6config13known_optionsEv' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk6config4loadESt17basic_string_viewIcSt11char_traitsIcEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk6config5parseESt17basic_string_viewIcSt11char_traitsIcEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk6stream10write_someESt4spanIKSt4byteLm18446744073709551615EE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk6stream4readESt4spanISt4byteLm18446744073709551615EENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk6stream5closeESt17basic_string_viewIcSt11char_traitsIcEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk6stream5writeESt4spanIKSt4byteLm18446744073709551615EENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk6stream6finishENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk6stream8set_rateEm' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk6stream9call_whenENS0_4waitESt8functionIFvvEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk6streamC1EOS0_' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk6streamC1ESt10unique_ptrINS0_4implESt14default_deleteIS2_EE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk6streamC2EOS0_' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk6streamC2ESt10unique_ptrINS0_4implESt14default_deleteIS2_EE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk6streamD1Ev' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk6streamD2Ev' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk6streamaSEOS0_' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk7service10read_asyncESt8functionIFvvEES1_IFvNS_6resultIvEEEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk7service10wait_asyncENS0_5untilESt8functionIFvNS_6resultIvEEEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk7service11report_taskESt17basic_string_viewIcSt11char_traitsIcEEb' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk7service11set_optionsESt17basic_string_viewIcSt11char_traitsIcEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk7service12open_sessionENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk7service12submit_asyncERKNS_10command_idESt17basic_string_viewIcSt11char_traitsIcEESt8functionIFvNS_6resultINSt7__cxx1112basic_stringIcS6_SaIcEEEEEEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk7service12submit_asyncESt17basic_string_viewIcSt11char_traitsIcEESt8functionIFvNS_6resultINSt7__cxx1112basic_stringIcS3_SaIcEEEEEEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk7service14begin_stoppingENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk7service14report_problemESt17basic_string_viewIcSt11char_traitsIcEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk7service18open_session_asyncESt8functionIFvNS_6resultImEEEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk7service19transfer_leadershipESt17basic_string_viewIcSt11char_traitsIcEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk7service4readERKSt8functionIFvvEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk7service4stopENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk7service4timeEv' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk7service4waitENS0_5untilENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk7service4waitEv' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk7service5allowESt17basic_string_viewIcSt11char_traitsIcEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk7service5evictESt17basic_string_viewIcSt11char_traitsIcEES4_NSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk7service5startERKNS_6configERNS_13state_machineENS_4hostE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk7service6launchERKNS_6configERNS_13state_machineENS_4hostE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk7service6submitB5cxx11ERKNS_10command_idESt17basic_string_viewIcSt11char_traitsIcEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk7service6submitB5cxx11ESt17basic_string_viewIcSt11char_traitsIcEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk7service7back_upERKNSt7__cxx1112basic_stringIcSt11char_traitsIcESaIcEEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk7service8positionEv' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk7service9read_withENS_9read_modeERKSt8functionIFvvEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk7serviceC1EOS0_' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk7serviceC1ESt10shared_ptrINS0_4implEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk7serviceC2EOS0_' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk7serviceC2ESt10shared_ptrINS0_4implEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk7serviceD1Ev' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk7serviceD2Ev' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk7serviceaSEOS0_' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZN7hauberk9to_stringB5cxx11ERKNS_4uuidE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZNK7hauberk5group10get_optionB5cxx11ESt17basic_string_viewIcSt11char_traitsIcEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZNK7hauberk5group10prometheusB5cxx11Ev' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZNK7hauberk5group12current_viewEv' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZNK7hauberk5group4holdEv' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZNK7hauberk5group4portEv' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZNK7hauberk5group5linksEv' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZNK7hauberk5group6closedEv' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZNK7hauberk5group6metricESt17basic_string_viewIcSt11char_traitsIcEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZNK7hauberk5group7appliedEv' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZNK7hauberk5group7metricsEv' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZNK7hauberk5group7optionsB5cxx11Ev' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZNK7hauberk6config3getB5cxx11ESt17basic_string_viewIcSt11char_traitsIcEE' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZNK7hauberk6config4textB5cxx11Ev' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZNK7hauberk6config5givenB5cxx11Ev' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZNK7hauberk6config5notesB5cxx11Ev' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZNK7hauberk6stream4peerB5cxx11Ev' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZNK7hauberk6stream7purposeB5cxx11Ev' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZNK7hauberk7metrics10prometheusB5cxx11Ev' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZNK7hauberk7service10prometheusB5cxx11Ev' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZNK7hauberk7service12current_viewEv' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZNK7hauberk9histogram5countEv' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='symbol_ZNK7hauberk9histogram8quantileEd' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_application_progress' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_certificate' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_command_id' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_condition' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_config' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_disk_state_machine' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_donor_request' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_errc' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_error' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_expiry' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_expiry_of' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_farewell' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_filler' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_fragment' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_group' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_histogram' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_host' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_link_row' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_link_row_check' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_log_field' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_log_level' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_log_line' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_member' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_message' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_metrics' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_option_info' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_option_type' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_outcome' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_outcome_kind' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_peer' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_policy' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_policy_step' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_read_mode' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_recovered_position' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_refusals' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_service' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_service_until' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_state_machine' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_state_request' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_state_verdict' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_stream' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_stream_wait' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_uuid' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
  <elf-symbol name='type_view' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes' />
 </elf-function-symbols>
 <abi-instr address-size='64' path='result.cpp' language='LANG_C_plus_plus_14'>
  <type-decl name='bool' size-in-bits='8' id='c894953d' />
  <type-decl name='char' size-in-bits='8' id='a84c031d' />
  <array-type-def dimensions='1' type-id='a84c031d' size-in-bits='64' id='8e100159'>
   <subrange length='8' type-id='f0981eeb' id='56e0c0b1' />
  </array-type-def>
  <type-decl name='double' size-in-bits='64' id='a0eb0f08' />
  <type-decl name='int' size-in-bits='32' id='95e97e5e' />
  <type-decl name='long int' size-in-bits='64' id='95e97e5f' />
  <type-decl name='signed char' size-in-bits='8' id='28577a57' />
  <typedef-decl name='__gthread_t' type-id='4051f5e7' id='8836a4cc' />
  <typedef-decl name='__int64_t' type-id='95e97e5f' id='0c9942d2' />
  <typedef-decl name='__uint16_t' type-id='f0981eec' id='253c2d2a' />
  <typedef-decl name='__uint32_t' type-id='f0981eed' id='62f1140c' />
  <typedef-decl name='__uint64_t' type-id='f0981eeb' id='8910171f' />
  <typedef-decl name='int64_t' type-id='0c9942d2' id='9da381c4' />
  <typedef-decl name='pthread_t' type-id='f0981eeb' id='4051f5e7' />
  <typedef-decl name='uint16_t' type-id='253c2d2a' id='149c6638' />
  <typedef-decl name='uint32_t' type-id='62f1140c' id='8f92235e' />
  <typedef-decl name='uint64_t' type-id='8910171f' id='9c313c2d' />
  <type-decl name='unnamed-enum-underlying-type-32' is-anonymous='yes' size-in-bits='32' alignment-in-bits='32' id='9cac1fee' />
  <type-decl name='unnamed-enum-underlying-type-8' is-anonymous='yes' size-in-bits='8' alignment-in-bits='8' id='4aba8549' />
  <type-decl name='unsigned int' size-in-bits='32' id='f0981eed' />
  <type-decl name='unsigned long int' size-in-bits='64' id='f0981eeb' />
  <type-decl name='unsigned short int' size-in-bits='16' id='f0981eec' />
  <pointer-type-def type-id='650ab529' size-in-bits='64' id='eecade95' />
  <pointer-type-def type-id='c894953d' size-in-bits='64' id='d8e6b335' />
  <pointer-type-def type-id='e67e5faf' size-in-bits='64' id='2a39a1ab' />
  <pointer-type-def type-id='a4d41e8d' size-in-bits='64' id='b2a50389' />
  <pointer-type-def type-id='ffe75410' size-in-bits='64' id='4941c962' />
  <pointer-type-def type-id='f6a8a5d3' size-in-bits='64' id='d977137f' />
  <pointer-type-def type-id='4914c1cc' size-in-bits='64' id='09ecad46' />
  <pointer-type-def type-id='dc3a1004' size-in-bits='64' id='a5c294ce' />
  <pointer-type-def type-id='4ab8f77c' size-in-bits='64' id='98894bbe' />
  <pointer-type-def type-id='54e904a7' size-in-bits='64' id='479e4afb' />
  <pointer-type-def type-id='a3e3fa85' size-in-bits='64' id='b760da41' />
  <pointer-type-def type-id='6c46a702' size-in-bits='64' id='813e7874' />
  <pointer-type-def type-id='a63d729f' size-in-bits='64' id='3dda1a5b' />
  <pointer-type-def type-id='6efc7bd4' size-in-bits='64' id='c626191e' />
  <pointer-type-def type-id='e1bb24a8' size-in-bits='64' id='5f0df7ea' />
  <pointer-type-def type-id='ea2a2923' size-in-bits='64' id='5dfbdda7' />
  <pointer-type-def type-id='47f688e7' size-in-bits='64' id='f5fd88a3' />
  <pointer-type-def type-id='227ddad6' size-in-bits='64' id='30b06c58' />
  <pointer-type-def type-id='8c1915cf' size-in-bits='64' id='6052cbb3' />
  <pointer-type-def type-id='7860108d' size-in-bits='64' id='2b299df1' />
  <pointer-type-def type-id='e01ce560' size-in-bits='64' id='97d8a4e2' />
  <qualified-type-def type-id='c894953d' const='yes' id='4ab96a04' />
  <qualified-type-def type-id='a84c031d' const='yes' id='9b45d938' />
  <pointer-type-def type-id='9b45d938' size-in-bits='64' id='80f4b756' />
  <qualified-type-def type-id='a0eb0f08' const='yes' id='c80c3491' />
  <reference-type-def kind='lvalue' type-id='c80c3491' size-in-bits='64' id='a236fc15' />
  <pointer-type-def type-id='c80c3491' size-in-bits='64' id='a6370261' />
  <qualified-type-def type-id='f9e9ceec' const='yes' id='58aa8c03' />
  <reference-type-def kind='lvalue' type-id='58aa8c03' size-in-bits='64' id='b97a9e3f' />
  <qualified-type-def type-id='8ae1361d' const='yes' id='9f32bf8a' />
  <reference-type-def kind='lvalue' type-id='9f32bf8a' size-in-bits='64' id='48e3bbc4' />
  <pointer-type-def type-id='9f32bf8a' size-in-bits='64' id='3ce3a8e0' />
  <qualified-type-def type-id='3ddc1bd3' const='yes' id='5db41d44' />
  <reference-type-def kind='lvalue' type-id='5db41d44' size-in-bits='64' id='e48a4146' />
  <qualified-type-def type-id='deecce6a' const='yes' id='a1eabf45' />
  <pointer-type-def type-id='a1eabf45' size-in-bits='64' id='538b5bbd' />
  <qualified-type-def type-id='610f955f' const='yes' id='4c04298a' />
  <reference-type-def kind='lvalue' type-id='4c04298a' size-in-bits='64' id='568d99c4' />
  <qualified-type-def type-id='1b367ad6' const='yes' id='902c15cf' />
  <reference-type-def kind='lvalue' type-id='902c15cf' size-in-bits='64' id='de667dcb' />
  <pointer-type-def type-id='902c15cf' size-in-bits='64' id='da66777f' />
  <qualified-type-def type-id='45f933d7' const='yes' id='7ea00966' />
  <pointer-type-def type-id='7ea00966' size-in-bits='64' id='a1eea2a4' />
  <qualified-type-def type-id='5d547c86' const='yes' id='bef17a76' />
  <reference-type-def kind='lvalue' type-id='bef17a76' size-in-bits='64' id='e6238bf0' />
  <qualified-type-def type-id='368985ce' const='yes' id='44dba51b' />
  <pointer-type-def type-id='44dba51b' size-in-bits='64' id='96c50c23' />
  <qualified-type-def type-id='0f235c40' const='yes' id='e980d331' />
  <pointer-type-def type-id='e980d331' size-in-bits='64' id='b0cc5381' />
  <qualified-type-def type-id='643b6bfa' const='yes' id='db687b2a' />
  <reference-type-def kind='lvalue' type-id='db687b2a' size-in-bits='64' id='7179b3e4' />
  <qualified-type-def type-id='4caf7f1e' const='yes' id='a77b2acd' />
  <reference-type-def kind='lvalue' type-id='a77b2acd' size-in-bits='64' id='91e48ff1' />
  <pointer-type-def type-id='a77b2acd' size-in-bits='64' id='8de489a5' />
  <qualified-type-def type-id='fa9b3a87' const='yes' id='2137b828' />
  <pointer-type-def type-id='2137b828' size-in-bits='64' id='4cb6ab26' />
  <qualified-type-def type-id='223e4362' const='yes' id='00b093f3' />
  <pointer-type-def type-id='00b093f3' size-in-bits='64' id='eef8be9b' />
  <qualified-type-def type-id='e325c15d' const='yes' id='9cc03bde' />
  <pointer-type-def type-id='9cc03bde' size-in-bits='64' id='b69e611c' />
  <qualified-type-def type-id='9e9c19b3' const='yes' id='5e69687e' />
  <pointer-type-def type-id='5e69687e' size-in-bits='64' id='f3ef3c3c' />
  <qualified-type-def type-id='e77f78f1' const='yes' id='d7bdf296' />
  <pointer-type-def type-id='d7bdf296' size-in-bits='64' id='5c051df4' />
  <qualified-type-def type-id='2557d7a0' const='yes' id='f4f040d9' />
  <pointer-type-def type-id='f4f040d9' size-in-bits='64' id='89363e89' />
  <qualified-type-def type-id='69208bd0' const='yes' id='948fde15' />
  <pointer-type-def type-id='948fde15' size-in-bits='64' id='1d7add2d' />
  <qualified-type-def type-id='b4537c97' const='yes' id='54d22738' />
  <pointer-type-def type-id='54d22738' size-in-bits='64' id='98d38156' />
  <qualified-type-def type-id='41cd164a' const='yes' id='dd3c91f1' />
  <pointer-type-def type-id='dd3c91f1' size-in-bits='64' id='21599bc1' />
  <qualified-type-def type-id='8e09d4d2' const='yes' id='3cb6da4f' />
  <reference-type-def kind='lvalue' type-id='3cb6da4f' size-in-bits='64' id='fcd9d34b' />
  <pointer-type-def type-id='3cb6da4f' size-in-bits='64' id='f8d9ccff' />
  <qualified-type-def type-id='16508c11' const='yes' id='366fe181' />
  <qualified-type-def type-id='67c88986' const='yes' id='2df33173' />
  <pointer-type-def type-id='2df33173' size-in-bits='64' id='aed6af1b' />
  <qualified-type-def type-id='e685bccf' const='yes' id='96e9f904' />
  <reference-type-def kind='lvalue' type-id='96e9f904' size-in-bits='64' id='b4533086' />
  <pointer-type-def type-id='96e9f904' size-in-bits='64' id='c053436a' />
  <qualified-type-def type-id='1ddec4d4' const='yes' id='3cd6d277' />
  <reference-type-def kind='lvalue' type-id='3cd6d277' size-in-bits='64' id='172d1583' />
  <pointer-type-def type-id='3cd6d277' size-in-bits='64' id='232d2867' />
  <qualified-type-def type-id='33d4a87a' const='yes' id='e89a85c5' />
  <reference-type-def kind='lvalue' type-id='e89a85c5' size-in-bits='64' id='0e40c459' />
  <qualified-type-def type-id='494bb0a0' const='yes' id='6efb6495' />
  <reference-type-def kind='lvalue' type-id='6efb6495' size-in-bits='64' id='68bf85c9' />
  <pointer-type-def type-id='77d0108c' size-in-bits='64' id='64924c0e' />
  <pointer-type-def type-id='6efb6495' size-in-bits='64' id='74bf98ad' />
  <qualified-type-def type-id='936000dd' const='yes' id='534392fe' />
  <reference-type-def kind='lvalue' type-id='534392fe' size-in-bits='64' id='eb602a08' />
  <qualified-type-def type-id='78905d30' const='yes' id='ff9850b3' />
  <reference-type-def kind='lvalue' type-id='ff9850b3' size-in-bits='64' id='f1c6da8f' />
  <pointer-type-def type-id='c0b0e3af' size-in-bits='64' id='b6802473' />
  <pointer-type-def type-id='ff9850b3' size-in-bits='64' id='f5c6e0db' />
  <qualified-type-def type-id='86de309b' const='yes' id='6a71e6d4' />
  <reference-type-def kind='lvalue' type-id='6a71e6d4' size-in-bits='64' id='834e8ef6' />
  <qualified-type-def type-id='f9c62964' const='yes' id='eb0fbf1f' />
  <reference-type-def kind='lvalue' type-id='eb0fbf1f' size-in-bits='64' id='42ca06bb' />
  <pointer-type-def type-id='eb0fbf1f' size-in-bits='64' id='3eca006f' />
  <qualified-type-def type-id='7560c2ae' const='yes' id='6f501f77' />
  <reference-type-def kind='lvalue' type-id='6f501f77' size-in-bits='64' id='8c214c83' />
  <pointer-type-def type-id='6f501f77' size-in-bits='64' id='98215f67' />
  <qualified-type-def type-id='6554d85b' const='yes' id='8b1c0c20' />
  <reference-type-def kind='lvalue' type-id='8b1c0c20' size-in-bits='64' id='0326ed72' />
  <qualified-type-def type-id='7a51dc7f' const='yes' id='ce1751af' />
  <qualified-type-def type-id='7f2cb86e' const='yes' id='467d7dcb' />
  <reference-type-def kind='lvalue' type-id='467d7dcb' size-in-bits='64' id='e48d3c17' />
  <pointer-type-def type-id='467d7dcb' size-in-bits='64' id='d88d2933' />
  <qualified-type-def type-id='fb5eaf68' const='yes' id='af0f2b53' />
  <reference-type-def kind='lvalue' type-id='af0f2b53' size-in-bits='64' id='09e1692f' />
  <pointer-type-def type-id='af0f2b53' size-in-bits='64' id='0de16f7b' />
  <qualified-type-def type-id='b2bc210d' const='yes' id='3cf06c10' />
  <reference-type-def kind='lvalue' type-id='3cf06c10' size-in-bits='64' id='247a5902' />
  <pointer-type-def type-id='3cf06c10' size-in-bits='64' id='287a5f4e' />
  <qualified-type-def type-id='67481abb' const='yes' id='43ac9f2b' />
  <qualified-type-def type-id='4a30a7f0' const='yes' id='24010e40' />
  <reference-type-def kind='lvalue' type-id='24010e40' size-in-bits='64' id='13a9aa92' />
  <qualified-type-def type-id='7896f56e' const='yes' id='b2af6227' />
  <pointer-type-def type-id='b2af6227' size-in-bits='64' id='57175a77' />
  <qualified-type-def type-id='b7e6cf2a' const='yes' id='fd14f4e9' />
  <reference-type-def kind='lvalue' type-id='fd14f4e9' size-in-bits='64' id='36fd61dd' />
  <pointer-type-def type-id='fd14f4e9' size-in-bits='64' id='2afd4ef9' />
  <qualified-type-def type-id='d2fbbdeb' const='yes' id='79f95648' />
  <reference-type-def kind='lvalue' type-id='79f95648' size-in-bits='64' id='71830f2a' />
  <pointer-type-def type-id='fe1bf6ca' size-in-bits='64' id='6e1e3154' />
  <qualified-type-def type-id='f668db9b' const='yes' id='9533cdae' />
  <pointer-type-def type-id='9533cdae' size-in-bits='64' id='648c86cc' />
  <qualified-type-def type-id='f0981eeb' const='yes' id='20f5f452' />
  <reference-type-def kind='lvalue' type-id='20f5f452' size-in-bits='64' id='572fd29c' />
  <pointer-type-def type-id='20f5f452' size-in-bits='64' id='5b2fd8e8' />
  <pointer-type-def type-id='28622cb4' size-in-bits='64' id='12065316' />
  <reference-type-def kind='lvalue' type-id='a0eb0f08' size-in-bits='64' id='8008e56a' />
  <reference-type-def kind='rvalue' type-id='a0eb0f08' size-in-bits='64' id='da00f6a4' />
  <pointer-type-def type-id='a0eb0f08' size-in-bits='64' id='7408d286' />
  <pointer-type-def type-id='294eeedb' size-in-bits='64' id='87a0a83b' />
  <pointer-type-def type-id='3343e7fe' size-in-bits='64' id='04a63134' />
  <pointer-type-def type-id='f9e9ceec' size-in-bits='64' id='4a2c8cda' />
  <pointer-type-def type-id='819e940d' size-in-bits='64' id='f6a91cae' />
  <reference-type-def kind='lvalue' type-id='8ae1361d' size-in-bits='64' id='85d6be29' />
  <reference-type-def kind='rvalue' type-id='8ae1361d' size-in-bits='64' id='c00d319d' />
  <pointer-type-def type-id='8ae1361d' size-in-bits='64' id='91d6d10d' />
  <pointer-type-def type-id='deecce6a' size-in-bits='64' id='fcb0c348' />
  <pointer-type-def type-id='893a2537' size-in-bits='64' id='345e18bf' />
  <pointer-type-def type-id='7cae12fc' size-in-bits='64' id='9f570a83' />
  <pointer-type-def type-id='610f955f' size-in-bits='64' id='5444aa37' />
  <pointer-type-def type-id='7fd4728c' size-in-bits='64' id='0b475c4a' />
  <pointer-type-def type-id='223b9a35' size-in-bits='64' id='68ca166a' />
  <pointer-type-def type-id='ed2f208b' size-in-bits='64' id='47d192db' />
  <pointer-type-def type-id='2c29ef21' size-in-bits='64' id='707812e9' />
  <pointer-type-def type-id='79bb83cf' size-in-bits='64' id='b8deb107' />
  <reference-type-def kind='lvalue' type-id='1b367ad6' size-in-bits='64' id='362b5de8' />
  <pointer-type-def type-id='8352b434' size-in-bits='64' id='62e33a76' />
  <reference-type-def kind='rvalue' type-id='1b367ad6' size-in-bits='64' id='1444ab4a' />
  <pointer-type-def type-id='1b367ad6' size-in-bits='64' id='322b579c' />
  <pointer-type-def type-id='45f933d7' size-in-bits='64' id='0dce341f' />
  <pointer-type-def type-id='76edbb99' size-in-bits='64' id='64e74411' />
  <pointer-type-def type-id='165faa50' size-in-bits='64' id='47004eb6' />
  <pointer-type-def type-id='300d673d' size-in-bits='64' id='1c260282' />
  <pointer-type-def type-id='d271498c' size-in-bits='64' id='a6a52b9a' />
  <pointer-type-def type-id='3c9d737f' size-in-bits='64' id='585fe26c' />
  <pointer-type-def type-id='da153b3a' size-in-bits='64' id='755e45f8' />
  <pointer-type-def type-id='c8e6ffed' size-in-bits='64' id='65cd10cd' />
  <pointer-type-def type-id='368985ce' size-in-bits='64' id='35717134' />
  <pointer-type-def type-id='0f235c40' size-in-bits='64' id='f7bc0736' />
  <pointer-type-def type-id='80f54acb' size-in-bits='64' id='d9c2ff8b' />
  <pointer-type-def type-id='68a439da' size-in-bits='64' id='0a60a80f' />
  <pointer-type-def type-id='fa939e15' size-in-bits='64' id='61694e95' />
  <pointer-type-def type-id='9c1ef957' size-in-bits='64' id='7710b886' />
  <pointer-type-def type-id='384f83cf' size-in-bits='64' id='9605f4a7' />
  <pointer-type-def type-id='6579e3e1' size-in-bits='64' id='2b5247d9' />
  <pointer-type-def type-id='eca12725' size-in-bits='64' id='207e483e' />
  <pointer-type-def type-id='f8dff587' size-in-bits='64' id='788ab1ff' />
  <reference-type-def kind='lvalue' type-id='4caf7f1e' size-in-bits='64' id='f05dc9f0' />
  <reference-type-def kind='rvalue' type-id='4caf7f1e' size-in-bits='64' id='39a4bbe2' />
  <pointer-type-def type-id='4caf7f1e' size-in-bits='64' id='fc5ddcd4' />
  <pointer-type-def type-id='435f47fe' size-in-bits='64' id='1cf4b6d4' />
  <pointer-type-def type-id='fa9b3a87' size-in-bits='64' id='509e730f' />
  <pointer-type-def type-id='223e4362' size-in-bits='64' id='6caad450' />
  <pointer-type-def type-id='e325c15d' size-in-bits='64' id='873f6a7d' />
  <pointer-type-def type-id='9e9c19b3' size-in-bits='64' id='ea302b73' />
  <pointer-type-def type-id='e77f78f1' size-in-bits='64' id='6009b209' />
  <pointer-type-def type-id='2557d7a0' size-in-bits='64' id='8eb9bd76' />
  <pointer-type-def type-id='69208bd0' size-in-bits='64' id='5b88fb96' />
  <pointer-type-def type-id='b4537c97' size-in-bits='64' id='01162e9f' />
  <pointer-type-def type-id='41cd164a' size-in-bits='64' id='e7d43738' />
  <reference-type-def kind='lvalue' type-id='8e09d4d2' size-in-bits='64' id='9b898ed4' />
  <pointer-type-def type-id='7dbc7d40' size-in-bits='64' id='3f47ce4a' />
  <reference-type-def kind='rvalue' type-id='8e09d4d2' size-in-bits='64' id='cb8c06f6' />
  <pointer-type-def type-id='8e09d4d2' size-in-bits='64' id='8f897bf0' />
  <pointer-type-def type-id='8f01b7fd' size-in-bits='64' id='38163b5c' />
  <reference-type-def kind='lvalue' type-id='67c88986' size-in-bits='64' id='7716c3d8' />
  <pointer-type-def type-id='67c88986' size-in-bits='64' id='7316bd8c' />
  <pointer-type-def type-id='e9bf74ca' size-in-bits='64' id='34830ac8' />
  <pointer-type-def type-id='44dc9477' size-in-bits='64' id='8beaadb4' />
  <reference-type-def kind='lvalue' type-id='e685bccf' size-in-bits='64' id='d2a6e513' />
  <pointer-type-def type-id='8d51b663' size-in-bits='64' id='a204f4df' />
  <reference-type-def kind='rvalue' type-id='e685bccf' size-in-bits='64' id='d1bad26f' />
  <pointer-type-def type-id='e685bccf' size-in-bits='64' id='dea6f7f7' />
  <pointer-type-def type-id='69b049c5' size-in-bits='64' id='5737ae9c' />
  <pointer-type-def type-id='1ddec4d4' size-in-bits='64' id='d32a0d12' />
  <pointer-type-def type-id='33d4a87a' size-in-bits='64' id='3d54cb28' />
  <reference-type-def kind='lvalue' type-id='494bb0a0' size-in-bits='64' id='83b2216a' />
  <pointer-type-def type-id='494bb0a0' size-in-bits='64' id='77b20e86' />
  <reference-type-def kind='lvalue' type-id='936000dd' size-in-bits='64' id='30817739' />
  <reference-type-def kind='rvalue' type-id='936000dd' size-in-bits='64' id='7ace85cd' />
  <pointer-type-def type-id='936000dd' size-in-bits='64' id='3c818a1d' />
  <reference-type-def kind='lvalue' type-id='78905d30' size-in-bits='64' id='ff91eefa' />
  <reference-type-def kind='rvalue' type-id='78905d30' size-in-bits='64' id='2ebb0454' />
  <pointer-type-def type-id='78905d30' size-in-bits='64' id='f391dc16' />
  <reference-type-def kind='lvalue' type-id='86de309b' size-in-bits='64' id='f5aaf01f' />
  <pointer-type-def type-id='86de309b' size-in-bits='64' id='f9aaf66b' />
  <pointer-type-def type-id='f9c62964' size-in-bits='64' id='1a9cd802' />
  <pointer-type-def type-id='7560c2ae' size-in-bits='64' id='a76f04e4' />
  <reference-type-def kind='lvalue' type-id='9c92b264' size-in-bits='64' id='13008611' />
  <pointer-type-def type-id='54598885' size-in-bits='64' id='b8c8a835' />
  <reference-type-def kind='lvalue' type-id='a8e08226' size-in-bits='64' id='d19833bf' />
  <pointer-type-def type-id='7ce07458' size-in-bits='64' id='cd05fbfe' />
  <reference-type-def kind='lvalue' type-id='7f2cb86e' size-in-bits='64' id='f7a94e70' />
  <reference-type-def kind='rvalue' type-id='7f2cb86e' size-in-bits='64' id='35865162' />
  <pointer-type-def type-id='7f2cb86e' size-in-bits='64' id='03a96154' />
  <reference-type-def kind='lvalue' type-id='fb5eaf68' size-in-bits='64' id='b9be7312' />
  <reference-type-def kind='rvalue' type-id='fb5eaf68' size-in-bits='64' id='9acf5adc' />
  <pointer-type-def type-id='fb5eaf68' size-in-bits='64' id='bdbe795e' />
  <pointer-type-def type-id='f41f111b' size-in-bits='64' id='297add8b' />
  <pointer-type-def type-id='6260f960' size-in-bits='64' id='90c27af1' />
  <reference-type-def kind='lvalue' type-id='b2bc210d' size-in-bits='64' id='116f77e9' />
  <reference-type-def kind='rvalue' type-id='b2bc210d' size-in-bits='64' id='41799add' />
  <pointer-type-def type-id='b2bc210d' size-in-bits='64' id='1d6f8acd' />
  <pointer-type-def type-id='5866098c' size-in-bits='64' id='5d63be3a' />
  <reference-type-def kind='lvalue' type-id='67481abb' size-in-bits='64' id='870ac754' />
  <pointer-type-def type-id='7896f56e' size-in-bits='64' id='b8c6f924' />
  <reference-type-def kind='lvalue' type-id='b7e6cf2a' size-in-bits='64' id='8d88050c' />
  <reference-type-def kind='rvalue' type-id='b7e6cf2a' size-in-bits='64' id='f720211e' />
  <pointer-type-def type-id='b7e6cf2a' size-in-bits='64' id='91880b58' />
  <pointer-type-def type-id='960769c3' size-in-bits='64' id='fb811533' />
  <pointer-type-def type-id='f668db9b' size-in-bits='64' id='5cfe390b' />
  <pointer-type-def type-id='643d00b4' size-in-bits='64' id='050a9a6e' />
  <pointer-type-def type-id='b9248546' size-in-bits='64' id='11d2eed0' />
  <pointer-type-def type-id='f8ae30ce' size-in-bits='64' id='7b4db978' />
  <pointer-type-def type-id='ae2eaa42' size-in-bits='64' id='0838a534' />
  <pointer-type-def type-id='ce8664fb' size-in-bits='64' id='0ced1757' />
  <reference-type-def kind='lvalue' type-id='f0981eeb' size-in-bits='64' id='8c787cb7' />
  <reference-type-def kind='rvalue' type-id='f0981eeb' size-in-bits='64' id='b2ac1843' />
  <pointer-type-def type-id='f0981eeb' size-in-bits='64' id='807869d3' />
  <pointer-type-def type-id='ce8664fc' size-in-bits='64' id='0ced1758' />
  <pointer-type-def type-id='ee076206' size-in-bits='64' id='953b12f8' />
  <pointer-type-def type-id='f712e2b7' size-in-bits='64' id='03347643' />
  <qualified-type-def type-id='86de309b' volatile='yes' id='676618b5' />
  <pointer-type-def type-id='676618b5' size-in-bits='64' id='64b8c24d' />
  <type-decl name='void' id='48b5725f' />
  <function-decl name='type_option_type' mangled-name='type_option_type' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_option_type'>
   <parameter type-id='0a60a80f' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_option_info' mangled-name='type_option_info' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_option_info'>
   <parameter type-id='d9c2ff8b' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_config' mangled-name='type_config' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_config'>
   <parameter type-id='91d6d10d' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_errc' mangled-name='type_errc' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_errc'>
   <parameter type-id='9f570a83' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_condition' mangled-name='type_condition' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_condition'>
   <parameter type-id='f6a91cae' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_error' mangled-name='type_error' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_error'>
   <parameter type-id='5444aa37' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_certificate' mangled-name='type_certificate' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_certificate'>
   <parameter type-id='04a63134' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_member' mangled-name='type_member' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_member'>
   <parameter type-id='65cd10cd' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_link_row' mangled-name='type_link_row' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_link_row'>
   <parameter type-id='47004eb6' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_link_row_check' mangled-name='type_link_row_check' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_link_row_check'>
   <parameter type-id='1c260282' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_view' mangled-name='type_view' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_view'>
   <parameter type-id='3d54cb28' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_policy_step' mangled-name='type_policy_step' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_policy_step'>
   <parameter type-id='207e483e' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_policy' mangled-name='type_policy' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_policy'>
   <parameter type-id='2b5247d9' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_fragment' mangled-name='type_fragment' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_fragment'>
   <parameter type-id='b8deb107' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_message' mangled-name='type_message' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_message'>
   <parameter type-id='35717134' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_filler' mangled-name='type_filler' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_filler'>
   <parameter type-id='707812e9' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_outcome_kind' mangled-name='type_outcome_kind' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_outcome_kind'>
   <parameter type-id='7710b886' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_outcome' mangled-name='type_outcome' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_outcome'>
   <parameter type-id='61694e95' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_expiry_of' mangled-name='type_expiry_of' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_expiry_of'>
   <parameter type-id='68ca166a' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_expiry' mangled-name='type_expiry' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_expiry'>
   <parameter type-id='0b475c4a' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_state_request' mangled-name='type_state_request' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_state_request'>
   <parameter type-id='34830ac8' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_farewell' mangled-name='type_farewell' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_farewell'>
   <parameter type-id='47d192db' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_group' mangled-name='type_group' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_group'>
   <parameter type-id='322b579c' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_peer' mangled-name='type_peer' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_peer'>
   <parameter type-id='9605f4a7' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_donor_request' mangled-name='type_donor_request' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_donor_request'>
   <parameter type-id='345e18bf' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_host' mangled-name='type_host' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_host'>
   <parameter type-id='64e74411' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_log_level' mangled-name='type_log_level' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_log_level'>
   <parameter type-id='585fe26c' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_log_field' mangled-name='type_log_field' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_log_field'>
   <parameter type-id='a6a52b9a' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_log_line' mangled-name='type_log_line' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_log_line'>
   <parameter type-id='755e45f8' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_histogram' mangled-name='type_histogram' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_histogram'>
   <parameter type-id='0dce341f' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_refusals' mangled-name='type_refusals' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_refusals'>
   <parameter type-id='1cf4b6d4' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_metrics' mangled-name='type_metrics' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_metrics'>
   <parameter type-id='f7bc0736' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_state_machine' mangled-name='type_state_machine' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_state_machine'>
   <parameter type-id='7316bd8c' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_disk_state_machine' mangled-name='type_disk_state_machine' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_disk_state_machine'>
   <parameter type-id='fcb0c348' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_read_mode' mangled-name='type_read_mode' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_read_mode'>
   <parameter type-id='788ab1ff' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_command_id' mangled-name='type_command_id' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_command_id'>
   <parameter type-id='4a2c8cda' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_service' mangled-name='type_service' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_service'>
   <parameter type-id='8f897bf0' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_service_until' mangled-name='type_service_until' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_service_until'>
   <parameter type-id='38163b5c' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_stream' mangled-name='type_stream' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_stream'>
   <parameter type-id='dea6f7f7' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_stream_wait' mangled-name='type_stream_wait' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_stream_wait'>
   <parameter type-id='5737ae9c' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_uuid' mangled-name='type_uuid' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_uuid'>
   <parameter type-id='d32a0d12' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_recovered_position' mangled-name='type_recovered_position' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_recovered_position'>
   <parameter type-id='fc5ddcd4' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_application_progress' mangled-name='type_application_progress' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_application_progress'>
   <parameter type-id='87a0a83b' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='type_state_verdict' mangled-name='type_state_verdict' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='type_state_verdict'>
   <parameter type-id='8beaadb4' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk10parse_uuidESt17basic_string_viewIcSt11char_traitsIcEE' mangled-name='symbol_ZN7hauberk10parse_uuidESt17basic_string_viewIcSt11char_traitsIcEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk10parse_uuidESt17basic_string_viewIcSt11char_traitsIcEE'>
   <parameter type-id='5f0df7ea' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk14error_categoryEv' mangled-name='symbol_ZN7hauberk14error_categoryEv' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk14error_categoryEv'>
   <parameter type-id='64924c0e' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk16noted_generationERKNSt7__cxx1112basic_stringIcSt11char_traitsIcESaIcEEE' mangled-name='symbol_ZN7hauberk16noted_generationERKNSt7__cxx1112basic_stringIcSt11char_traitsIcESaIcEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk16noted_generationERKNSt7__cxx1112basic_stringIcSt11char_traitsIcESaIcEEE'>
   <parameter type-id='f5fd88a3' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk18condition_categoryEv' mangled-name='symbol_ZN7hauberk18condition_categoryEv' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk18condition_categoryEv'>
   <parameter type-id='64924c0e' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group10force_halfENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' mangled-name='symbol_ZN7hauberk5group10force_halfENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group10force_halfENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE'>
   <parameter type-id='813e7874' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group10set_optionESt17basic_string_viewIcSt11char_traitsIcEES4_NSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' mangled-name='symbol_ZN7hauberk5group10set_optionESt17basic_string_viewIcSt11char_traitsIcEES4_NSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group10set_optionESt17basic_string_viewIcSt11char_traitsIcEES4_NSt6chrono8durationIlSt5ratioILl1ELl1000EEEE'>
   <parameter type-id='813e7874' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group10set_weightESt17basic_string_viewIcSt11char_traitsIcEEjNSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' mangled-name='symbol_ZN7hauberk5group10set_weightESt17basic_string_viewIcSt11char_traitsIcEEjNSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group10set_weightESt17basic_string_viewIcSt11char_traitsIcEEjNSt6chrono8durationIlSt5ratioILl1ELl1000EEEE'>
   <parameter type-id='813e7874' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group11open_streamESt17basic_string_viewIcSt11char_traitsIcEES4_NSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' mangled-name='symbol_ZN7hauberk5group11open_streamESt17basic_string_viewIcSt11char_traitsIcEES4_NSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group11open_streamESt17basic_string_viewIcSt11char_traitsIcEES4_NSt6chrono8durationIlSt5ratioILl1ELl1000EEEE'>
   <parameter type-id='a5c294ce' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group11open_streamESt17basic_string_viewIcSt11char_traitsIcEES4_NSt6chrono8durationIlSt5ratioILl1ELl1000EEEESt8functionIFvNS_6resultINS_6streamEEEEE' mangled-name='symbol_ZN7hauberk5group11open_streamESt17basic_string_viewIcSt11char_traitsIcEES4_NSt6chrono8durationIlSt5ratioILl1ELl1000EEEESt8functionIFvNS_6resultINS_6streamEEEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group11open_streamESt17basic_string_viewIcSt11char_traitsIcEES4_NSt6chrono8durationIlSt5ratioILl1ELl1000EEEESt8functionIFvNS_6resultINS_6streamEEEEE'>
   <parameter type-id='03347643' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group11report_taskESt17basic_string_viewIcSt11char_traitsIcEEb' mangled-name='symbol_ZN7hauberk5group11report_taskESt17basic_string_viewIcSt11char_traitsIcEEb' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group11report_taskESt17basic_string_viewIcSt11char_traitsIcEEb'>
   <parameter type-id='813e7874' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group11set_optionsESt17basic_string_viewIcSt11char_traitsIcEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' mangled-name='symbol_ZN7hauberk5group11set_optionsESt17basic_string_viewIcSt11char_traitsIcEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group11set_optionsESt17basic_string_viewIcSt11char_traitsIcEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE'>
   <parameter type-id='813e7874' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group12set_desyncedEb' mangled-name='symbol_ZN7hauberk5group12set_desyncedEb' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group12set_desyncedEb'>
   <parameter type-id='813e7874' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group12wait_primaryENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' mangled-name='symbol_ZN7hauberk5group12wait_primaryENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group12wait_primaryENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE'>
   <parameter type-id='813e7874' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group13begin_leavingENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' mangled-name='symbol_ZN7hauberk5group13begin_leavingENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group13begin_leavingENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE'>
   <parameter type-id='813e7874' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group13begin_leavingEv' mangled-name='symbol_ZN7hauberk5group13begin_leavingEv' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group13begin_leavingEv'>
   <parameter type-id='813e7874' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group13change_policyB5cxx11ESt17basic_string_viewIcSt11char_traitsIcEEbNSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' mangled-name='symbol_ZN7hauberk5group13change_policyB5cxx11ESt17basic_string_viewIcSt11char_traitsIcEEbNSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group13change_policyB5cxx11ESt17basic_string_viewIcSt11char_traitsIcEEbNSt6chrono8durationIlSt5ratioILl1ELl1000EEEE'>
   <parameter type-id='479e4afb' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group13force_primaryENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' mangled-name='symbol_ZN7hauberk5group13force_primaryENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group13force_primaryENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE'>
   <parameter type-id='813e7874' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group13save_left_outEm' mangled-name='symbol_ZN7hauberk5group13save_left_outEm' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group13save_left_outEm'>
   <parameter type-id='813e7874' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group13save_left_outEmm' mangled-name='symbol_ZN7hauberk5group13save_left_outEmm' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group13save_left_outEmm'>
   <parameter type-id='813e7874' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group13wait_writableEmNSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' mangled-name='symbol_ZN7hauberk5group13wait_writableEmNSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group13wait_writableEmNSt6chrono8durationIlSt5ratioILl1ELl1000EEEE'>
   <parameter type-id='813e7874' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group14broadcast_fromERKSt8functionIFNS_6resultImEESt4spanISt4byteLm18446744073709551615EEEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' mangled-name='symbol_ZN7hauberk5group14broadcast_fromERKSt8functionIFNS_6resultImEESt4spanISt4byteLm18446744073709551615EEEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group14broadcast_fromERKSt8functionIFNS_6resultImEESt4spanISt4byteLm18446744073709551615EEEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE'>
   <parameter type-id='98894bbe' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group14report_problemESt17basic_string_viewIcSt11char_traitsIcEE' mangled-name='symbol_ZN7hauberk5group14report_problemESt17basic_string_viewIcSt11char_traitsIcEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group14report_problemESt17basic_string_viewIcSt11char_traitsIcEE'>
   <parameter type-id='813e7874' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group14watch_progressESt8functionIFNS_20application_progressEvEE' mangled-name='symbol_ZN7hauberk5group14watch_progressESt8functionIFNS_20application_progressEvEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group14watch_progressESt8functionIFNS_20application_progressEvEE'>
   <parameter type-id='813e7874' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group16broadcast_urgentESt4spanIKSt4byteLm18446744073709551615EEm' mangled-name='symbol_ZN7hauberk5group16broadcast_urgentESt4spanIKSt4byteLm18446744073709551615EEm' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group16broadcast_urgentESt4spanIKSt4byteLm18446744073709551615EEm'>
   <parameter type-id='98894bbe' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group17call_when_primaryESt8functionIFvvEE' mangled-name='symbol_ZN7hauberk5group17call_when_primaryESt8functionIFvvEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group17call_when_primaryESt8functionIFvvEE'>
   <parameter type-id='03347643' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group18broadcast_gatheredESt4spanIKS1_IKSt4byteLm18446744073709551615EELm18446744073709551615EEm' mangled-name='symbol_ZN7hauberk5group18broadcast_gatheredESt4spanIKS1_IKSt4byteLm18446744073709551615EELm18446744073709551615EEm' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group18broadcast_gatheredESt4spanIKS1_IKSt4byteLm18446744073709551615EELm18446744073709551615EEm'>
   <parameter type-id='98894bbe' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group18call_when_writableEmSt8functionIFvvEE' mangled-name='symbol_ZN7hauberk5group18call_when_writableEmSt8functionIFvvEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group18call_when_writableEmSt8functionIFvvEE'>
   <parameter type-id='03347643' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group19transfer_leadershipESt17basic_string_viewIcSt11char_traitsIcEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' mangled-name='symbol_ZN7hauberk5group19transfer_leadershipESt17basic_string_viewIcSt11char_traitsIcEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group19transfer_leadershipESt17basic_string_viewIcSt11char_traitsIcEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE'>
   <parameter type-id='813e7874' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group20call_when_receivableESt8functionIFvvEE' mangled-name='symbol_ZN7hauberk5group20call_when_receivableESt8functionIFvvEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group20call_when_receivableESt8functionIFvvEE'>
   <parameter type-id='03347643' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group4joinERKNS_6configESt8optionalINS_18recovered_positionEENS_4hostE' mangled-name='symbol_ZN7hauberk5group4joinERKNS_6configESt8optionalINS_18recovered_positionEENS_4hostE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group4joinERKNS_6configESt8optionalINS_18recovered_positionEENS_4hostE'>
   <parameter type-id='4941c962' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group4joinERKNS_6configESt8optionalINS_18recovered_positionEENS_4hostERKSt8functionIFbRKS8_IFNS_6resultIvEEmRKS8_IFvRKSt7variantIJNS_4viewENS_6policyENS_7messageENS_6fillerENS_7outcomeENS_6expiryENS_6streamENS_13state_requestENS_8farewellEEEEEEEEE' mangled-name='symbol_ZN7hauberk5group4joinERKNS_6configESt8optionalINS_18recovered_positionEENS_4hostERKSt8functionIFbRKS8_IFNS_6resultIvEEmRKS8_IFvRKSt7variantIJNS_4viewENS_6policyENS_7messageENS_6fillerENS_7outcomeENS_6expiryENS_6streamENS_13state_requestENS_8farewellEEEEEEEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group4joinERKNS_6configESt8optionalINS_18recovered_positionEENS_4hostERKSt8functionIFbRKS8_IFNS_6resultIvEEmRKS8_IFvRKSt7variantIJNS_4viewENS_6policyENS_7messageENS_6fillerENS_7outcomeENS_6expiryENS_6streamENS_13state_requestENS_8farewellEEEEEEEEE'>
   <parameter type-id='4941c962' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group5allowESt17basic_string_viewIcSt11char_traitsIcEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' mangled-name='symbol_ZN7hauberk5group5allowESt17basic_string_viewIcSt11char_traitsIcEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group5allowESt17basic_string_viewIcSt11char_traitsIcEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE'>
   <parameter type-id='813e7874' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group5evictESt17basic_string_viewIcSt11char_traitsIcEES4_NSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' mangled-name='symbol_ZN7hauberk5group5evictESt17basic_string_viewIcSt11char_traitsIcEES4_NSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group5evictESt17basic_string_viewIcSt11char_traitsIcEES4_NSt6chrono8durationIlSt5ratioILl1ELl1000EEEE'>
   <parameter type-id='813e7874' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group5fenceENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' mangled-name='symbol_ZN7hauberk5group5fenceENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group5fenceENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE'>
   <parameter type-id='98894bbe' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group5fenceESt8functionIFvNS_6resultImEEEE' mangled-name='symbol_ZN7hauberk5group5fenceESt8functionIFvNS_6resultImEEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group5fenceESt8functionIFvNS_6resultImEEEE'>
   <parameter type-id='03347643' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group5leaveENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' mangled-name='symbol_ZN7hauberk5group5leaveENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group5leaveENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE'>
   <parameter type-id='813e7874' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group5leaveENSt6chrono8durationIlSt5ratioILl1ELl1000EEEESt8functionIFvNS_6resultIvEEEE' mangled-name='symbol_ZN7hauberk5group5leaveENSt6chrono8durationIlSt5ratioILl1ELl1000EEEESt8functionIFvNS_6resultIvEEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group5leaveENSt6chrono8durationIlSt5ratioILl1ELl1000EEEESt8functionIFvNS_6resultIvEEEE'>
   <parameter type-id='03347643' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group5savedEm' mangled-name='symbol_ZN7hauberk5group5savedEm' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group5savedEm'>
   <parameter type-id='813e7874' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group6reloadENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' mangled-name='symbol_ZN7hauberk5group6reloadENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group6reloadENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE'>
   <parameter type-id='813e7874' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group7isolateEv' mangled-name='symbol_ZN7hauberk5group7isolateEv' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group7isolateEv'>
   <parameter type-id='03347643' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group7prepareERKNS_6configENS_4hostERKSt8functionIFvvEE' mangled-name='symbol_ZN7hauberk5group7prepareERKNS_6configENS_4hostERKSt8functionIFvvEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group7prepareERKNS_6configENS_4hostERKSt8functionIFvvEE'>
   <parameter type-id='b760da41' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group7receiveENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' mangled-name='symbol_ZN7hauberk5group7receiveENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group7receiveENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE'>
   <parameter type-id='30b06c58' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group7receiveEv' mangled-name='symbol_ZN7hauberk5group7receiveEv' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group7receiveEv'>
   <parameter type-id='30b06c58' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group9broadcastESt4spanIKS1_IKSt4byteLm18446744073709551615EELm18446744073709551615EE' mangled-name='symbol_ZN7hauberk5group9broadcastESt4spanIKS1_IKSt4byteLm18446744073709551615EELm18446744073709551615EE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group9broadcastESt4spanIKS1_IKSt4byteLm18446744073709551615EELm18446744073709551615EE'>
   <parameter type-id='98894bbe' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group9broadcastESt4spanIKSt4byteLm18446744073709551615EE' mangled-name='symbol_ZN7hauberk5group9broadcastESt4spanIKSt4byteLm18446744073709551615EE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group9broadcastESt4spanIKSt4byteLm18446744073709551615EE'>
   <parameter type-id='98894bbe' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group9broadcastESt4spanIKSt4byteLm18446744073709551615EESt8functionIFvRKNS_7outcomeEEE' mangled-name='symbol_ZN7hauberk5group9broadcastESt4spanIKSt4byteLm18446744073709551615EESt8functionIFvRKNS_7outcomeEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group9broadcastESt4spanIKSt4byteLm18446744073709551615EESt8functionIFvRKNS_7outcomeEEE'>
   <parameter type-id='98894bbe' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5group9reconnectEv' mangled-name='symbol_ZN7hauberk5group9reconnectEv' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5group9reconnectEv'>
   <parameter type-id='813e7874' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5groupC1EOS0_' mangled-name='symbol_ZN7hauberk5groupC1EOS0_' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5groupC1EOS0_'>
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5groupC1ESt10unique_ptrINS0_4implESt14default_deleteIS2_EE' mangled-name='symbol_ZN7hauberk5groupC1ESt10unique_ptrINS0_4implESt14default_deleteIS2_EE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5groupC1ESt10unique_ptrINS0_4implESt14default_deleteIS2_EE'>
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5groupC2EOS0_' mangled-name='symbol_ZN7hauberk5groupC2EOS0_' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5groupC2EOS0_'>
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5groupC2ESt10unique_ptrINS0_4implESt14default_deleteIS2_EE' mangled-name='symbol_ZN7hauberk5groupC2ESt10unique_ptrINS0_4implESt14default_deleteIS2_EE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5groupC2ESt10unique_ptrINS0_4implESt14default_deleteIS2_EE'>
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5groupD1Ev' mangled-name='symbol_ZN7hauberk5groupD1Ev' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5groupD1Ev'>
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5groupD2Ev' mangled-name='symbol_ZN7hauberk5groupD2Ev' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5groupD2Ev'>
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk5groupaSEOS0_' mangled-name='symbol_ZN7hauberk5groupaSEOS0_' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk5groupaSEOS0_'>
   <parameter type-id='62e33a76' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk6config13known_optionsEv' mangled-name='symbol_ZN7hauberk6config13known_optionsEv' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk6config13known_optionsEv'>
   <parameter type-id='97d8a4e2' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk6config4loadESt17basic_string_viewIcSt11char_traitsIcEE' mangled-name='symbol_ZN7hauberk6config4loadESt17basic_string_viewIcSt11char_traitsIcEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk6config4loadESt17basic_string_viewIcSt11char_traitsIcEE'>
   <parameter type-id='b2a50389' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk6config5parseESt17basic_string_viewIcSt11char_traitsIcEE' mangled-name='symbol_ZN7hauberk6config5parseESt17basic_string_viewIcSt11char_traitsIcEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk6config5parseESt17basic_string_viewIcSt11char_traitsIcEE'>
   <parameter type-id='b2a50389' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk6stream10write_someESt4spanIKSt4byteLm18446744073709551615EE' mangled-name='symbol_ZN7hauberk6stream10write_someESt4spanIKSt4byteLm18446744073709551615EE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk6stream10write_someESt4spanIKSt4byteLm18446744073709551615EE'>
   <parameter type-id='98894bbe' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk6stream4readESt4spanISt4byteLm18446744073709551615EENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' mangled-name='symbol_ZN7hauberk6stream4readESt4spanISt4byteLm18446744073709551615EENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk6stream4readESt4spanISt4byteLm18446744073709551615EENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE'>
   <parameter type-id='98894bbe' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk6stream5closeESt17basic_string_viewIcSt11char_traitsIcEE' mangled-name='symbol_ZN7hauberk6stream5closeESt17basic_string_viewIcSt11char_traitsIcEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk6stream5closeESt17basic_string_viewIcSt11char_traitsIcEE'>
   <parameter type-id='03347643' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk6stream5writeESt4spanIKSt4byteLm18446744073709551615EENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' mangled-name='symbol_ZN7hauberk6stream5writeESt4spanIKSt4byteLm18446744073709551615EENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk6stream5writeESt4spanIKSt4byteLm18446744073709551615EENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE'>
   <parameter type-id='813e7874' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk6stream6finishENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' mangled-name='symbol_ZN7hauberk6stream6finishENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk6stream6finishENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE'>
   <parameter type-id='813e7874' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk6stream8set_rateEm' mangled-name='symbol_ZN7hauberk6stream8set_rateEm' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk6stream8set_rateEm'>
   <parameter type-id='03347643' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk6stream9call_whenENS0_4waitESt8functionIFvvEE' mangled-name='symbol_ZN7hauberk6stream9call_whenENS0_4waitESt8functionIFvvEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk6stream9call_whenENS0_4waitESt8functionIFvvEE'>
   <parameter type-id='03347643' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk6streamC1EOS0_' mangled-name='symbol_ZN7hauberk6streamC1EOS0_' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk6streamC1EOS0_'>
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk6streamC1ESt10unique_ptrINS0_4implESt14default_deleteIS2_EE' mangled-name='symbol_ZN7hauberk6streamC1ESt10unique_ptrINS0_4implESt14default_deleteIS2_EE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk6streamC1ESt10unique_ptrINS0_4implESt14default_deleteIS2_EE'>
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk6streamC2EOS0_' mangled-name='symbol_ZN7hauberk6streamC2EOS0_' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk6streamC2EOS0_'>
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk6streamC2ESt10unique_ptrINS0_4implESt14default_deleteIS2_EE' mangled-name='symbol_ZN7hauberk6streamC2ESt10unique_ptrINS0_4implESt14default_deleteIS2_EE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk6streamC2ESt10unique_ptrINS0_4implESt14default_deleteIS2_EE'>
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk6streamD1Ev' mangled-name='symbol_ZN7hauberk6streamD1Ev' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk6streamD1Ev'>
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk6streamD2Ev' mangled-name='symbol_ZN7hauberk6streamD2Ev' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk6streamD2Ev'>
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk6streamaSEOS0_' mangled-name='symbol_ZN7hauberk6streamaSEOS0_' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk6streamaSEOS0_'>
   <parameter type-id='a204f4df' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk7service10read_asyncESt8functionIFvvEES1_IFvNS_6resultIvEEEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' mangled-name='symbol_ZN7hauberk7service10read_asyncESt8functionIFvvEES1_IFvNS_6resultIvEEEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk7service10read_asyncESt8functionIFvvEES1_IFvNS_6resultIvEEEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE'>
   <parameter type-id='813e7874' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk7service10wait_asyncENS0_5untilESt8functionIFvNS_6resultIvEEEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' mangled-name='symbol_ZN7hauberk7service10wait_asyncENS0_5untilESt8functionIFvNS_6resultIvEEEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk7service10wait_asyncENS0_5untilESt8functionIFvNS_6resultIvEEEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE'>
   <parameter type-id='813e7874' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk7service11report_taskESt17basic_string_viewIcSt11char_traitsIcEEb' mangled-name='symbol_ZN7hauberk7service11report_taskESt17basic_string_viewIcSt11char_traitsIcEEb' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk7service11report_taskESt17basic_string_viewIcSt11char_traitsIcEEb'>
   <parameter type-id='813e7874' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk7service11set_optionsESt17basic_string_viewIcSt11char_traitsIcEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' mangled-name='symbol_ZN7hauberk7service11set_optionsESt17basic_string_viewIcSt11char_traitsIcEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk7service11set_optionsESt17basic_string_viewIcSt11char_traitsIcEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE'>
   <parameter type-id='813e7874' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk7service12open_sessionENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' mangled-name='symbol_ZN7hauberk7service12open_sessionENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk7service12open_sessionENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE'>
   <parameter type-id='98894bbe' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk7service12submit_asyncERKNS_10command_idESt17basic_string_viewIcSt11char_traitsIcEESt8functionIFvNS_6resultINSt7__cxx1112basic_stringIcS6_SaIcEEEEEEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' mangled-name='symbol_ZN7hauberk7service12submit_asyncERKNS_10command_idESt17basic_string_viewIcSt11char_traitsIcEESt8functionIFvNS_6resultINSt7__cxx1112basic_stringIcS6_SaIcEEEEEEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk7service12submit_asyncERKNS_10command_idESt17basic_string_viewIcSt11char_traitsIcEESt8functionIFvNS_6resultINSt7__cxx1112basic_stringIcS6_SaIcEEEEEEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE'>
   <parameter type-id='813e7874' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk7service12submit_asyncESt17basic_string_viewIcSt11char_traitsIcEESt8functionIFvNS_6resultINSt7__cxx1112basic_stringIcS3_SaIcEEEEEEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' mangled-name='symbol_ZN7hauberk7service12submit_asyncESt17basic_string_viewIcSt11char_traitsIcEESt8functionIFvNS_6resultINSt7__cxx1112basic_stringIcS3_SaIcEEEEEEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk7service12submit_asyncESt17basic_string_viewIcSt11char_traitsIcEESt8functionIFvNS_6resultINSt7__cxx1112basic_stringIcS3_SaIcEEEEEEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE'>
   <parameter type-id='813e7874' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk7service14begin_stoppingENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' mangled-name='symbol_ZN7hauberk7service14begin_stoppingENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk7service14begin_stoppingENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE'>
   <parameter type-id='813e7874' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk7service14report_problemESt17basic_string_viewIcSt11char_traitsIcEE' mangled-name='symbol_ZN7hauberk7service14report_problemESt17basic_string_viewIcSt11char_traitsIcEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk7service14report_problemESt17basic_string_viewIcSt11char_traitsIcEE'>
   <parameter type-id='813e7874' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk7service18open_session_asyncESt8functionIFvNS_6resultImEEEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' mangled-name='symbol_ZN7hauberk7service18open_session_asyncESt8functionIFvNS_6resultImEEEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk7service18open_session_asyncESt8functionIFvNS_6resultImEEEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE'>
   <parameter type-id='813e7874' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk7service19transfer_leadershipESt17basic_string_viewIcSt11char_traitsIcEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' mangled-name='symbol_ZN7hauberk7service19transfer_leadershipESt17basic_string_viewIcSt11char_traitsIcEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk7service19transfer_leadershipESt17basic_string_viewIcSt11char_traitsIcEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE'>
   <parameter type-id='813e7874' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk7service4readERKSt8functionIFvvEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' mangled-name='symbol_ZN7hauberk7service4readERKSt8functionIFvvEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk7service4readERKSt8functionIFvvEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE'>
   <parameter type-id='813e7874' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk7service4stopENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' mangled-name='symbol_ZN7hauberk7service4stopENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk7service4stopENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE'>
   <parameter type-id='813e7874' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk7service4timeEv' mangled-name='symbol_ZN7hauberk7service4timeEv' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk7service4timeEv'>
   <parameter type-id='7b4db978' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk7service4waitENS0_5untilENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' mangled-name='symbol_ZN7hauberk7service4waitENS0_5untilENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk7service4waitENS0_5untilENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE'>
   <parameter type-id='813e7874' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk7service4waitEv' mangled-name='symbol_ZN7hauberk7service4waitEv' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk7service4waitEv'>
   <parameter type-id='813e7874' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk7service5allowESt17basic_string_viewIcSt11char_traitsIcEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' mangled-name='symbol_ZN7hauberk7service5allowESt17basic_string_viewIcSt11char_traitsIcEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk7service5allowESt17basic_string_viewIcSt11char_traitsIcEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE'>
   <parameter type-id='813e7874' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk7service5evictESt17basic_string_viewIcSt11char_traitsIcEES4_NSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' mangled-name='symbol_ZN7hauberk7service5evictESt17basic_string_viewIcSt11char_traitsIcEES4_NSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk7service5evictESt17basic_string_viewIcSt11char_traitsIcEES4_NSt6chrono8durationIlSt5ratioILl1ELl1000EEEE'>
   <parameter type-id='813e7874' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk7service5startERKNS_6configERNS_13state_machineENS_4hostE' mangled-name='symbol_ZN7hauberk7service5startERKNS_6configERNS_13state_machineENS_4hostE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk7service5startERKNS_6configERNS_13state_machineENS_4hostE'>
   <parameter type-id='09ecad46' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk7service6launchERKNS_6configERNS_13state_machineENS_4hostE' mangled-name='symbol_ZN7hauberk7service6launchERKNS_6configERNS_13state_machineENS_4hostE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk7service6launchERKNS_6configERNS_13state_machineENS_4hostE'>
   <parameter type-id='09ecad46' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk7service6submitB5cxx11ERKNS_10command_idESt17basic_string_viewIcSt11char_traitsIcEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' mangled-name='symbol_ZN7hauberk7service6submitB5cxx11ERKNS_10command_idESt17basic_string_viewIcSt11char_traitsIcEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk7service6submitB5cxx11ERKNS_10command_idESt17basic_string_viewIcSt11char_traitsIcEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE'>
   <parameter type-id='479e4afb' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk7service6submitB5cxx11ESt17basic_string_viewIcSt11char_traitsIcEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' mangled-name='symbol_ZN7hauberk7service6submitB5cxx11ESt17basic_string_viewIcSt11char_traitsIcEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk7service6submitB5cxx11ESt17basic_string_viewIcSt11char_traitsIcEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE'>
   <parameter type-id='479e4afb' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk7service7back_upERKNSt7__cxx1112basic_stringIcSt11char_traitsIcESaIcEEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' mangled-name='symbol_ZN7hauberk7service7back_upERKNSt7__cxx1112basic_stringIcSt11char_traitsIcESaIcEEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk7service7back_upERKNSt7__cxx1112basic_stringIcSt11char_traitsIcESaIcEEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE'>
   <parameter type-id='d977137f' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk7service8positionEv' mangled-name='symbol_ZN7hauberk7service8positionEv' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk7service8positionEv'>
   <parameter type-id='0838a534' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk7service9read_withENS_9read_modeERKSt8functionIFvvEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' mangled-name='symbol_ZN7hauberk7service9read_withENS_9read_modeERKSt8functionIFvvEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk7service9read_withENS_9read_modeERKSt8functionIFvvEENSt6chrono8durationIlSt5ratioILl1ELl1000EEEE'>
   <parameter type-id='813e7874' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk7serviceC1EOS0_' mangled-name='symbol_ZN7hauberk7serviceC1EOS0_' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk7serviceC1EOS0_'>
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk7serviceC1ESt10shared_ptrINS0_4implEE' mangled-name='symbol_ZN7hauberk7serviceC1ESt10shared_ptrINS0_4implEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk7serviceC1ESt10shared_ptrINS0_4implEE'>
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk7serviceC2EOS0_' mangled-name='symbol_ZN7hauberk7serviceC2EOS0_' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk7serviceC2EOS0_'>
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk7serviceC2ESt10shared_ptrINS0_4implEE' mangled-name='symbol_ZN7hauberk7serviceC2ESt10shared_ptrINS0_4implEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk7serviceC2ESt10shared_ptrINS0_4implEE'>
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk7serviceD1Ev' mangled-name='symbol_ZN7hauberk7serviceD1Ev' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk7serviceD1Ev'>
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk7serviceD2Ev' mangled-name='symbol_ZN7hauberk7serviceD2Ev' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk7serviceD2Ev'>
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk7serviceaSEOS0_' mangled-name='symbol_ZN7hauberk7serviceaSEOS0_' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk7serviceaSEOS0_'>
   <parameter type-id='3f47ce4a' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZN7hauberk9to_stringB5cxx11ERKNS_4uuidE' mangled-name='symbol_ZN7hauberk9to_stringB5cxx11ERKNS_4uuidE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZN7hauberk9to_stringB5cxx11ERKNS_4uuidE'>
   <parameter type-id='3dda1a5b' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZNK7hauberk5group10get_optionB5cxx11ESt17basic_string_viewIcSt11char_traitsIcEE' mangled-name='symbol_ZNK7hauberk5group10get_optionB5cxx11ESt17basic_string_viewIcSt11char_traitsIcEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZNK7hauberk5group10get_optionB5cxx11ESt17basic_string_viewIcSt11char_traitsIcEE'>
   <parameter type-id='479e4afb' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZNK7hauberk5group10prometheusB5cxx11Ev' mangled-name='symbol_ZNK7hauberk5group10prometheusB5cxx11Ev' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZNK7hauberk5group10prometheusB5cxx11Ev'>
   <parameter type-id='c626191e' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZNK7hauberk5group12current_viewEv' mangled-name='symbol_ZNK7hauberk5group12current_viewEv' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZNK7hauberk5group12current_viewEv'>
   <parameter type-id='5dfbdda7' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZNK7hauberk5group4holdEv' mangled-name='symbol_ZNK7hauberk5group4holdEv' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZNK7hauberk5group4holdEv'>
   <parameter type-id='6052cbb3' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZNK7hauberk5group4portEv' mangled-name='symbol_ZNK7hauberk5group4portEv' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZNK7hauberk5group4portEv'>
   <parameter type-id='0ced1758' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZNK7hauberk5group5linksEv' mangled-name='symbol_ZNK7hauberk5group5linksEv' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZNK7hauberk5group5linksEv'>
   <parameter type-id='2b299df1' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZNK7hauberk5group6closedEv' mangled-name='symbol_ZNK7hauberk5group6closedEv' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZNK7hauberk5group6closedEv'>
   <parameter type-id='eecade95' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZNK7hauberk5group6metricESt17basic_string_viewIcSt11char_traitsIcEE' mangled-name='symbol_ZNK7hauberk5group6metricESt17basic_string_viewIcSt11char_traitsIcEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZNK7hauberk5group6metricESt17basic_string_viewIcSt11char_traitsIcEE'>
   <parameter type-id='2a39a1ab' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZNK7hauberk5group7appliedEv' mangled-name='symbol_ZNK7hauberk5group7appliedEv' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZNK7hauberk5group7appliedEv'>
   <parameter type-id='11d2eed0' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZNK7hauberk5group7metricsEv' mangled-name='symbol_ZNK7hauberk5group7metricsEv' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZNK7hauberk5group7metricsEv'>
   <parameter type-id='050a9a6e' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZNK7hauberk5group7optionsB5cxx11Ev' mangled-name='symbol_ZNK7hauberk5group7optionsB5cxx11Ev' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZNK7hauberk5group7optionsB5cxx11Ev'>
   <parameter type-id='c626191e' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZNK7hauberk6config3getB5cxx11ESt17basic_string_viewIcSt11char_traitsIcEE' mangled-name='symbol_ZNK7hauberk6config3getB5cxx11ESt17basic_string_viewIcSt11char_traitsIcEE' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZNK7hauberk6config3getB5cxx11ESt17basic_string_viewIcSt11char_traitsIcEE'>
   <parameter type-id='479e4afb' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZNK7hauberk6config4textB5cxx11Ev' mangled-name='symbol_ZNK7hauberk6config4textB5cxx11Ev' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZNK7hauberk6config4textB5cxx11Ev'>
   <parameter type-id='c626191e' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZNK7hauberk6config5givenB5cxx11Ev' mangled-name='symbol_ZNK7hauberk6config5givenB5cxx11Ev' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZNK7hauberk6config5givenB5cxx11Ev'>
   <parameter type-id='b6802473' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZNK7hauberk6config5notesB5cxx11Ev' mangled-name='symbol_ZNK7hauberk6config5notesB5cxx11Ev' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZNK7hauberk6config5notesB5cxx11Ev'>
   <parameter type-id='6e1e3154' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZNK7hauberk6stream4peerB5cxx11Ev' mangled-name='symbol_ZNK7hauberk6stream4peerB5cxx11Ev' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZNK7hauberk6stream4peerB5cxx11Ev'>
   <parameter type-id='b6802473' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZNK7hauberk6stream7purposeB5cxx11Ev' mangled-name='symbol_ZNK7hauberk6stream7purposeB5cxx11Ev' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZNK7hauberk6stream7purposeB5cxx11Ev'>
   <parameter type-id='b6802473' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZNK7hauberk7metrics10prometheusB5cxx11Ev' mangled-name='symbol_ZNK7hauberk7metrics10prometheusB5cxx11Ev' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZNK7hauberk7metrics10prometheusB5cxx11Ev'>
   <parameter type-id='c626191e' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZNK7hauberk7service10prometheusB5cxx11Ev' mangled-name='symbol_ZNK7hauberk7service10prometheusB5cxx11Ev' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZNK7hauberk7service10prometheusB5cxx11Ev'>
   <parameter type-id='c626191e' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZNK7hauberk7service12current_viewEv' mangled-name='symbol_ZNK7hauberk7service12current_viewEv' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZNK7hauberk7service12current_viewEv'>
   <parameter type-id='5dfbdda7' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZNK7hauberk9histogram5countEv' mangled-name='symbol_ZNK7hauberk9histogram5countEv' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZNK7hauberk9histogram5countEv'>
   <parameter type-id='0ced1757' />
   <return type-id='48b5725f' />
  </function-decl>
  <function-decl name='symbol_ZNK7hauberk9histogram8quantileEd' mangled-name='symbol_ZNK7hauberk9histogram8quantileEd' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='symbol_ZNK7hauberk9histogram8quantileEd'>
   <parameter type-id='12065316' />
   <return type-id='48b5725f' />
  </function-decl>
  <namespace-decl name='std'>
   <class-decl name='error_code' size-in-bits='128' visibility='default' id='f9c62964'>
    <data-member access='private' layout-offset-in-bits='0'>
     <var-decl name='_M_value' type-id='95e97e5e' visibility='default' />
    </data-member>
    <data-member access='private' layout-offset-in-bits='64'>
     <var-decl name='_M_cat' type-id='74bf98ad' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='error_condition' size-in-bits='128' visibility='default' id='7560c2ae'>
    <data-member access='private' layout-offset-in-bits='0'>
     <var-decl name='_M_value' type-id='95e97e5e' visibility='default' />
    </data-member>
    <data-member access='private' layout-offset-in-bits='64'>
     <var-decl name='_M_cat' type-id='74bf98ad' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='partial_ordering' size-in-bits='8' visibility='default' id='7ce07458'>
    <data-member access='private' layout-offset-in-bits='0'>
     <var-decl name='_M_value' type-id='c483ef3e' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='stop_source' size-in-bits='64' visibility='default' id='7f2cb86e'>
    <data-member access='private' layout-offset-in-bits='0'>
     <var-decl name='_M_state' type-id='b2bc210d' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='stop_token' size-in-bits='64' visibility='default' id='fb5eaf68'>
    <member-type access='private'>
     <class-decl name='_Stop_cb' size-in-bits='320' is-struct='yes' visibility='default' id='f41f111b'>
      <member-type access='public'>
       <typedef-decl name='__cb_type' type-id='c00ac390' id='6260f960' />
      </member-type>
      <data-member access='public' layout-offset-in-bits='0'>
       <var-decl name='_M_callback' type-id='90c27af1' visibility='default' />
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
       <var-decl name='_M_prev' type-id='297add8b' visibility='default' />
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
       <var-decl name='_M_next' type-id='297add8b' visibility='default' />
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
       <var-decl name='_M_destroyed' type-id='d8e6b335' visibility='default' />
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
       <var-decl name='_M_done' type-id='d947f8d1' visibility='default' />
      </data-member>
     </class-decl>
    </member-type>
    <member-type access='private'>
     <class-decl name='_Stop_state_ref' size-in-bits='64' is-struct='yes' visibility='default' id='b2bc210d'>
      <data-member access='private' layout-offset-in-bits='0'>
       <var-decl name='_M_ptr' type-id='5d63be3a' visibility='default' />
      </data-member>
     </class-decl>
    </member-type>
    <member-type access='private'>
     <class-decl name='_Stop_state_t' size-in-bits='192' is-struct='yes' visibility='default' id='5866098c'>
      <member-type access='public'>
       <typedef-decl name='value_type' type-id='8f92235e' id='67481abb' />
      </member-type>
      <data-member access='public' static='yes'>
       <var-decl name='_S_stop_requested_bit' type-id='43ac9f2b' mangled-name='_ZNSt10stop_token13_Stop_state_t21_S_stop_requested_bitE' visibility='default' />
      </data-member>
      <data-member access='public' static='yes'>
       <var-decl name='_S_locked_bit' type-id='43ac9f2b' mangled-name='_ZNSt10stop_token13_Stop_state_t13_S_locked_bitE' visibility='default' />
      </data-member>
      <data-member access='public' static='yes'>
       <var-decl name='_S_ssrc_counter_inc' type-id='43ac9f2b' mangled-name='_ZNSt10stop_token13_Stop_state_t19_S_ssrc_counter_incE' visibility='default' />
      </data-member>
      <data-member access='public' layout-offset-in-bits='0'>
       <var-decl name='_M_owners' type-id='86de309b' visibility='default' />
      </data-member>
      <data-member access='public' layout-offset-in-bits='32'>
       <var-decl name='_M_value' type-id='86de309b' visibility='default' />
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
       <var-decl name='_M_head' type-id='297add8b' visibility='default' />
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
       <var-decl name='_M_requester' type-id='960769c3' visibility='default' />
      </data-member>
     </class-decl>
    </member-type>
    <data-member access='private' layout-offset-in-bits='0'>
     <var-decl name='_M_state' type-id='b2bc210d' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='strong_ordering' size-in-bits='8' visibility='default' id='7896f56e'>
    <data-member access='private' layout-offset-in-bits='0'>
     <var-decl name='_M_value' type-id='c483ef3e' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='thread' size-in-bits='64' visibility='default' id='b7e6cf2a'>
    <member-type access='public'>
     <class-decl name='id' size-in-bits='64' visibility='default' id='960769c3'>
      <data-member access='private' layout-offset-in-bits='0'>
       <var-decl name='_M_thread' type-id='cbced2fe' visibility='default' />
      </data-member>
     </class-decl>
    </member-type>
    <member-type access='public'>
     <typedef-decl name='_State_ptr' type-id='a90654e6' id='356cf502' />
    </member-type>
    <member-type access='public'>
     <typedef-decl name='native_handle_type' type-id='8836a4cc' id='cbced2fe' />
    </member-type>
    <data-member access='private' layout-offset-in-bits='0'>
     <var-decl name='_M_id' type-id='960769c3' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='weak_ordering' size-in-bits='8' visibility='default' id='f668db9b'>
    <data-member access='private' layout-offset-in-bits='0'>
     <var-decl name='_M_value' type-id='c483ef3e' visibility='default' />
    </data-member>
   </class-decl>
   <enum-decl name='memory_order' id='2c6d7c89'>
    <underlying-type type-id='9cac1fee' />
    <enumerator name='relaxed' value='0' />
    <enumerator name='consume' value='1' />
    <enumerator name='acquire' value='2' />
    <enumerator name='release' value='3' />
    <enumerator name='acq_rel' value='4' />
    <enumerator name='seq_cst' value='5' />
   </enum-decl>
   <class-decl name='__cow_string' size-in-bits='64' is-struct='yes' visibility='default' id='936000dd'>
    <member-type access='public'>
     <union-decl name='__anonymous_union__' size-in-bits='64' is-anonymous='yes' visibility='default' id='ac5ab595'>
      <data-member access='public'>
       <var-decl name='_M_p' type-id='80f4b756' visibility='default' />
      </data-member>
      <data-member access='public'>
       <var-decl name='_M_bytes' type-id='8e100159' visibility='default' />
      </data-member>
     </union-decl>
    </member-type>
    <data-member access='public' layout-offset-in-bits='0'>
     <var-decl name='' type-id='ac5ab595' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='atomic&lt;unsigned int&gt;' size-in-bits='32' is-struct='yes' visibility='default' id='86de309b'>
    <base-class access='public' layout-offset-in-bits='0' type-id='671ca727' />
    <member-type access='public'>
     <typedef-decl name='__integral_type' type-id='f0981eed' id='34e6b0ab' />
    </member-type>
    <data-member access='public' static='yes'>
     <var-decl name='is_always_lock_free' type-id='4ab96a04' mangled-name='_ZNSt6atomicIjE19is_always_lock_freeE' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='nostopstate_t' size-in-bits='8' is-struct='yes' visibility='default' id='54598885' />
   <typedef-decl name='binary_semaphore' type-id='ab5c7009' id='d947f8d1' />
   <typedef-decl name='istream' type-id='e743ea37' id='9c92b264' />
   <typedef-decl name='ostream' type-id='774b367d' id='a8e08226' />
   <typedef-decl name='size_t' type-id='f0981eeb' id='7a51dc7f' />
   <typedef-decl name='string' type-id='78905d30' id='4a30a7f0' />
   <typedef-decl name='string_view' type-id='f4620fdb' id='edda6ac0' />
   <class-decl name='basic_istream&lt;char, std::char_traits&lt;char&gt; &gt;' visibility='default' is-declaration-only='yes' id='e743ea37' />
   <class-decl name='basic_ostream&lt;char, std::char_traits&lt;char&gt; &gt;' visibility='default' is-declaration-only='yes' id='774b367d' />
   <class-decl name='basic_string_view&lt;char, std::char_traits&lt;char&gt; &gt;' visibility='default' is-declaration-only='yes' id='f4620fdb' />
   <class-decl name='counting_semaphore&lt;1&gt;' visibility='default' is-declaration-only='yes' id='ab5c7009' />
   <class-decl name='function&lt;bool(const std::function&lt;hauberk::result&lt;void&gt;(long unsigned int, const std::function&lt;void(const std::variant&lt;hauberk::view, hauberk::policy, hauberk::message, hauberk::filler, hauberk::outcome, hauberk::expiry, hauberk::stream, hauberk::state_request, hauberk::farewell&gt;&amp;)&gt;&amp;)&gt;&amp;)&gt;' visibility='default' is-declaration-only='yes' id='2448cf7f' />
   <class-decl name='function&lt;hauberk::application_progress()&gt;' visibility='default' is-declaration-only='yes' id='f26e7b8d' />
   <class-decl name='function&lt;hauberk::result&lt;hauberk::recovered_position&gt;(hauberk::stream&amp;, const hauberk::recovered_position&amp;)&gt;' visibility='default' is-declaration-only='yes' id='6b1e898d' />
   <class-decl name='function&lt;hauberk::result&lt;long unsigned int&gt;(std::span&lt;std::byte, 18446744073709551615&gt;)&gt;' visibility='default' is-declaration-only='yes' id='265921e1' />
   <class-decl name='function&lt;long unsigned int()&gt;' visibility='default' is-declaration-only='yes' id='4f835a31' />
   <class-decl name='function&lt;std::__cxx11::basic_string&lt;char, std::char_traits&lt;char&gt;, std::allocator&lt;char&gt; &gt;()&gt;' visibility='default' is-declaration-only='yes' id='3942e6bc' />
   <class-decl name='function&lt;std::__cxx11::basic_string&lt;char, std::char_traits&lt;char&gt;, std::allocator&lt;char&gt; &gt;(std::basic_string_view&lt;char, std::char_traits&lt;char&gt; &gt;)&gt;' visibility='default' is-declaration-only='yes' id='36671a12' />
   <class-decl name='function&lt;std::optional&lt;std::__cxx11::basic_string&lt;char, std::char_traits&lt;char&gt;, std::allocator&lt;char&gt; &gt; &gt;(const hauberk::peer&amp;)&gt;' visibility='default' is-declaration-only='yes' id='743f5312' />
   <class-decl name='function&lt;std::vector&lt;hauberk::donor_request, std::allocator&lt;hauberk::donor_request&gt; &gt;(const std::vector&lt;std::__cxx11::basic_string&lt;char, std::char_traits&lt;char&gt;, std::allocator&lt;char&gt; &gt;, std::allocator&lt;std::__cxx11::basic_string&lt;char, std::char_traits&lt;char&gt;, std::allocator&lt;char&gt; &gt; &gt; &gt;&amp;)&gt;' visibility='default' is-declaration-only='yes' id='8d4cb3da' />
   <class-decl name='function&lt;void()&gt;' visibility='default' is-declaration-only='yes' id='6554d85b' />
   <class-decl name='function&lt;void(const hauberk::log_line&amp;)&gt;' visibility='default' is-declaration-only='yes' id='9bbee553' />
   <class-decl name='function&lt;void(const hauberk::outcome&amp;)&gt;' visibility='default' is-declaration-only='yes' id='2584a5f2' />
   <class-decl name='function&lt;void(const hauberk::view&amp;, const std::__cxx11::basic_string&lt;char, std::char_traits&lt;char&gt;, std::allocator&lt;char&gt; &gt;&amp;)&gt;' visibility='default' is-declaration-only='yes' id='66be8489' />
   <class-decl name='function&lt;void(hauberk::log_level, std::basic_string_view&lt;char, std::char_traits&lt;char&gt; &gt;)&gt;' visibility='default' is-declaration-only='yes' id='f0c6c81a' />
   <class-decl name='function&lt;void(hauberk::result&lt;hauberk::stream&gt;)&gt;' visibility='default' is-declaration-only='yes' id='656b26c2' />
   <class-decl name='function&lt;void(hauberk::result&lt;long unsigned int&gt;)&gt;' visibility='default' is-declaration-only='yes' id='0a5175e6' />
   <class-decl name='function&lt;void(hauberk::result&lt;std::__cxx11::basic_string&lt;char, std::char_traits&lt;char&gt;, std::allocator&lt;char&gt; &gt; &gt;)&gt;' visibility='default' is-declaration-only='yes' id='926ecabf' />
   <class-decl name='function&lt;void(hauberk::result&lt;void&gt;)&gt;' visibility='default' is-declaration-only='yes' id='31e76c3a' />
   <class-decl name='function&lt;void(std::basic_ostream&lt;char, std::char_traits&lt;char&gt; &gt;&amp;)&gt;' visibility='default' is-declaration-only='yes' id='26df205f' />
   <class-decl name='function&lt;void(std::function&lt;hauberk::result&lt;void&gt;()&gt;)&gt;' visibility='default' is-declaration-only='yes' id='f1e33e9c' />
   <class-decl name='function&lt;void(std::function&lt;void()&gt;)&gt;' visibility='default' is-declaration-only='yes' id='dae125b7' />
   <class-decl name='optional&lt;hauberk::error&gt;' visibility='default' is-declaration-only='yes' id='1718649a' />
   <class-decl name='optional&lt;hauberk::fragment&gt;' visibility='default' is-declaration-only='yes' id='da9fc1c8' />
   <class-decl name='optional&lt;hauberk::recovered_position&gt;' visibility='default' is-declaration-only='yes' id='e2dbef5b' />
   <class-decl name='optional&lt;hauberk::uuid&gt;' visibility='default' is-declaration-only='yes' id='8f69b515' />
   <class-decl name='optional&lt;hauberk::view&gt;' visibility='default' is-declaration-only='yes' id='b7f8c73b' />
   <class-decl name='optional&lt;long unsigned int&gt;' visibility='default' is-declaration-only='yes' id='b314a688' />
   <class-decl name='optional&lt;std::variant&lt;hauberk::view, hauberk::policy, hauberk::message, hauberk::filler, hauberk::outcome, hauberk::expiry, hauberk::stream, hauberk::state_request, hauberk::farewell&gt; &gt;' visibility='default' is-declaration-only='yes' id='d1968006' />
   <class-decl name='shared_ptr&lt;const hauberk::config::values&gt;' visibility='default' is-declaration-only='yes' id='8069eca5' />
   <class-decl name='shared_ptr&lt;const hauberk::view&gt;' visibility='default' is-declaration-only='yes' id='e56ddf66' />
   <class-decl name='shared_ptr&lt;hauberk::service::impl&gt;' visibility='default' is-declaration-only='yes' id='793d17f3' />
   <class-decl name='shared_ptr&lt;void const&gt;' visibility='default' is-declaration-only='yes' id='66b095cf' />
   <class-decl name='span&lt;const hauberk::log_field, 18446744073709551615&gt;' visibility='default' is-declaration-only='yes' id='ed6c9b93' />
   <class-decl name='span&lt;const std::byte, 18446744073709551615&gt;' visibility='default' is-declaration-only='yes' id='5111082b' />
   <class-decl name='span&lt;const std::span&lt;const std::byte, 18446744073709551615&gt;, 18446744073709551615&gt;' visibility='default' is-declaration-only='yes' id='59982c8a' />
   <class-decl name='span&lt;std::byte, 18446744073709551615&gt;' visibility='default' is-declaration-only='yes' id='89124fba' />
   <class-decl name='unique_ptr&lt;hauberk::group::impl, std::default_delete&lt;hauberk::group::impl&gt; &gt;' visibility='default' is-declaration-only='yes' id='b44d2d90' />
   <class-decl name='unique_ptr&lt;hauberk::stream::impl, std::default_delete&lt;hauberk::stream::impl&gt; &gt;' visibility='default' is-declaration-only='yes' id='76459134' />
   <class-decl name='unique_ptr&lt;std::thread::_State, std::default_delete&lt;std::thread::_State&gt; &gt;' visibility='default' is-declaration-only='yes' id='a90654e6' />
   <class-decl name='variant&lt;double, hauberk::error&gt;' visibility='default' is-declaration-only='yes' id='bfc5d418' />
   <class-decl name='variant&lt;hauberk::config, hauberk::error&gt;' visibility='default' is-declaration-only='yes' id='c43e4e0b' />
   <class-decl name='variant&lt;hauberk::group, hauberk::error&gt;' visibility='default' is-declaration-only='yes' id='d58e945a' />
   <class-decl name='variant&lt;hauberk::recovered_position, hauberk::error&gt;' visibility='default' is-declaration-only='yes' id='137d51ea' />
   <class-decl name='variant&lt;hauberk::service, hauberk::error&gt;' visibility='default' is-declaration-only='yes' id='bd95e7fe' />
   <class-decl name='variant&lt;hauberk::stream, hauberk::error&gt;' visibility='default' is-declaration-only='yes' id='862e7d59' />
   <class-decl name='variant&lt;long unsigned int, hauberk::error&gt;' visibility='default' is-declaration-only='yes' id='f3901209' />
   <class-decl name='variant&lt;std::__cxx11::basic_string&lt;char, std::char_traits&lt;char&gt;, std::allocator&lt;char&gt; &gt;, hauberk::error&gt;' visibility='default' is-declaration-only='yes' id='29b075f8' />
   <class-decl name='vector&lt;hauberk::link_row, std::allocator&lt;hauberk::link_row&gt; &gt;' visibility='default' is-declaration-only='yes' id='18aa01d1' />
   <class-decl name='vector&lt;hauberk::member, std::allocator&lt;hauberk::member&gt; &gt;' visibility='default' is-declaration-only='yes' id='17473751' />
   <class-decl name='vector&lt;hauberk::option_info, std::allocator&lt;hauberk::option_info&gt; &gt;' visibility='default' is-declaration-only='yes' id='817de4dd' />
   <class-decl name='vector&lt;std::__cxx11::basic_string&lt;char, std::char_traits&lt;char&gt;, std::allocator&lt;char&gt; &gt;, std::allocator&lt;std::__cxx11::basic_string&lt;char, std::char_traits&lt;char&gt;, std::allocator&lt;char&gt; &gt; &gt; &gt;' visibility='default' is-declaration-only='yes' id='d2fbbdeb' />
   <class-decl name='__atomic_base&lt;unsigned int&gt;' is-struct='yes' visibility='default' is-declaration-only='yes' id='671ca727' />
   <class-decl name='array&lt;long unsigned int, 21&gt;' is-struct='yes' visibility='default' is-declaration-only='yes' id='581f079c' />
   <class-decl name='array&lt;unsigned char, 16&gt;' is-struct='yes' visibility='default' is-declaration-only='yes' id='192ef395' />
   <namespace-decl name='chrono'>
    <typedef-decl name='milliseconds' type-id='5f3c4d5a' id='4b67e424' />
    <typedef-decl name='nanoseconds' type-id='7efc69aa' id='c682eaa9' />
    <typedef-decl name='sys_time' type-id='8092b0df' id='26813a11' />
    <class-decl name='duration&lt;long int, std::ratio&lt;1, 1000000000&gt; &gt;' is-struct='yes' visibility='default' is-declaration-only='yes' id='7efc69aa' />
    <class-decl name='duration&lt;long int, std::ratio&lt;1, 1000&gt; &gt;' is-struct='yes' visibility='default' is-declaration-only='yes' id='5f3c4d5a' />
    <class-decl name='time_point&lt;std::chrono::_V2::system_clock, std::chrono::duration&lt;long int, std::ratio&lt;1, 1000&gt; &gt; &gt;' is-struct='yes' visibility='default' is-declaration-only='yes' id='8092b0df' />
   </namespace-decl>
   <namespace-decl name='__cmp_cat'>
    <enum-decl name='_Ncmp' id='aac12c75'>
     <underlying-type type-id='4aba8549' />
     <enumerator name='_Unordered' value='2' />
    </enum-decl>
    <enum-decl name='_Ord' id='915f6976'>
     <underlying-type type-id='4aba8549' />
     <enumerator name='equivalent' value='0' />
     <enumerator name='less' value='-1' />
     <enumerator name='greater' value='1' />
    </enum-decl>
    <typedef-decl name='type' type-id='28577a57' id='c483ef3e' />
   </namespace-decl>
   <namespace-decl name='_V2'>
    <class-decl name='error_category' size-in-bits='64' visibility='default' id='494bb0a0'>
     <member-function access='public' destructor='yes' vtable-offset='-1'>
      <function-decl name='~error_category' mangled-name='_ZNSt3_V214error_categoryD4Ev' visibility='default' binding='global' size-in-bits='64'>
       <parameter type-id='77b20e86' is-artificial='yes' />
       <parameter type-id='95e97e5e' is-artificial='yes' />
       <return type-id='48b5725f' />
      </function-decl>
     </member-function>
     <member-function access='public' const='yes' vtable-offset='2'>
      <function-decl name='name' mangled-name='_ZNKSt3_V214error_category4nameEv' visibility='default' binding='global' size-in-bits='64'>
       <parameter type-id='74bf98ad' is-artificial='yes' />
       <return type-id='80f4b756' />
      </function-decl>
     </member-function>
     <member-function access='private' const='yes' vtable-offset='3'>
      <function-decl name='_M_message' mangled-name='_ZNKSt3_V214error_category10_M_messageB5cxx11Ei' visibility='default' binding='global' size-in-bits='64'>
       <parameter type-id='74bf98ad' is-artificial='yes' />
       <parameter type-id='95e97e5e' />
       <return type-id='936000dd' />
      </function-decl>
     </member-function>
     <member-function access='public' const='yes' vtable-offset='4'>
      <function-decl name='message' mangled-name='_ZNKSt3_V214error_category7messageB5cxx11Ei' visibility='default' binding='global' size-in-bits='64'>
       <parameter type-id='74bf98ad' is-artificial='yes' />
       <parameter type-id='95e97e5e' />
       <return type-id='4a30a7f0' />
      </function-decl>
     </member-function>
     <member-function access='public' const='yes' vtable-offset='5'>
      <function-decl name='default_error_condition' mangled-name='_ZNKSt3_V214error_category23default_error_conditionEi' visibility='default' binding='global' size-in-bits='64'>
       <parameter type-id='74bf98ad' is-artificial='yes' />
       <parameter type-id='95e97e5e' />
       <return type-id='7560c2ae' />
      </function-decl>
     </member-function>
     <member-function access='public' const='yes' vtable-offset='6'>
      <function-decl name='equivalent' mangled-name='_ZNKSt3_V214error_category10equivalentEiRKSt15error_condition' visibility='default' binding='global' size-in-bits='64'>
       <parameter type-id='74bf98ad' is-artificial='yes' />
       <parameter type-id='95e97e5e' />
       <parameter type-id='8c214c83' />
       <return type-id='c894953d' />
      </function-decl>
     </member-function>
     <member-function access='public' const='yes' vtable-offset='7'>
      <function-decl name='equivalent' mangled-name='_ZNKSt3_V214error_category10equivalentERKSt10error_codei' visibility='default' binding='global' size-in-bits='64'>
       <parameter type-id='74bf98ad' is-artificial='yes' />
       <parameter type-id='42ca06bb' />
       <parameter type-id='95e97e5e' />
       <return type-id='c894953d' />
      </function-decl>
     </member-function>
    </class-decl>
   </namespace-decl>
   <namespace-decl name='__cxx11'>
    <class-decl name='basic_string&lt;char, std::char_traits&lt;char&gt;, std::allocator&lt;char&gt; &gt;' visibility='default' is-declaration-only='yes' id='78905d30' />
   </namespace-decl>
  </namespace-decl>
  <namespace-decl name='hauberk'>
   <class-decl name='config' size-in-bits='128' visibility='default' id='8ae1361d'>
    <member-type access='private'>
     <class-decl name='values' is-struct='yes' visibility='default' is-declaration-only='yes' id='3ddc1bd3' />
    </member-type>
    <data-member access='private' layout-offset-in-bits='0'>
     <var-decl name='values_' type-id='8069eca5' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='disk_state_machine' size-in-bits='64' visibility='default' id='deecce6a'>
    <base-class access='public' layout-offset-in-bits='0' type-id='67c88986' />
    <member-function access='public' vtable-offset='10'>
     <function-decl name='state_on_disk' mangled-name='_ZN7hauberk18disk_state_machine13state_on_diskEv' visibility='default' binding='global' size-in-bits='64'>
      <parameter type-id='fcb0c348' is-artificial='yes' />
      <return type-id='fcb0c348' />
     </function-decl>
    </member-function>
    <member-function access='public' vtable-offset='11'>
     <function-decl name='commit' mangled-name='_ZN7hauberk18disk_state_machine6commitESt17basic_string_viewIcSt11char_traitsIcEEb' visibility='default' binding='global' size-in-bits='64'>
      <parameter type-id='fcb0c348' is-artificial='yes' />
      <parameter type-id='edda6ac0' />
      <parameter type-id='c894953d' />
      <return type-id='48b5725f' />
     </function-decl>
    </member-function>
    <member-function access='public' vtable-offset='12'>
     <function-decl name='sync' mangled-name='_ZN7hauberk18disk_state_machine4syncEv' visibility='default' binding='global' size-in-bits='64'>
      <parameter type-id='fcb0c348' is-artificial='yes' />
      <return type-id='48b5725f' />
     </function-decl>
    </member-function>
    <member-function access='public' vtable-offset='13'>
     <function-decl name='records' mangled-name='_ZN7hauberk18disk_state_machine7recordsB5cxx11Ev' visibility='default' binding='global' size-in-bits='64'>
      <parameter type-id='fcb0c348' is-artificial='yes' />
      <return type-id='d2fbbdeb' />
     </function-decl>
    </member-function>
    <member-function access='public' const='yes' vtable-offset='14'>
     <function-decl name='syncs_beside_commands' mangled-name='_ZNK7hauberk18disk_state_machine21syncs_beside_commandsEv' visibility='default' binding='global' size-in-bits='64'>
      <parameter type-id='538b5bbd' is-artificial='yes' />
      <return type-id='c894953d' />
     </function-decl>
    </member-function>
   </class-decl>
   <class-decl name='group' size-in-bits='64' visibility='default' id='1b367ad6'>
    <member-type access='private'>
     <class-decl name='impl' visibility='default' is-declaration-only='yes' id='e9778ae8' />
    </member-type>
    <data-member access='private' layout-offset-in-bits='0'>
     <var-decl name='impl_' type-id='b44d2d90' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='result&lt;double&gt;' size-in-bits='448' visibility='default' id='fa9b3a87'>
    <data-member access='private' layout-offset-in-bits='0'>
     <var-decl name='state_' type-id='bfc5d418' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='result&lt;hauberk::config&gt;' size-in-bits='448' visibility='default' id='223e4362'>
    <data-member access='private' layout-offset-in-bits='0'>
     <var-decl name='state_' type-id='c43e4e0b' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='result&lt;hauberk::group&gt;' size-in-bits='448' visibility='default' id='e325c15d'>
    <data-member access='private' layout-offset-in-bits='0'>
     <var-decl name='state_' type-id='d58e945a' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='result&lt;hauberk::recovered_position&gt;' size-in-bits='448' visibility='default' id='9e9c19b3'>
    <data-member access='private' layout-offset-in-bits='0'>
     <var-decl name='state_' type-id='137d51ea' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='result&lt;hauberk::service&gt;' size-in-bits='448' visibility='default' id='e77f78f1'>
    <data-member access='private' layout-offset-in-bits='0'>
     <var-decl name='state_' type-id='bd95e7fe' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='result&lt;hauberk::stream&gt;' size-in-bits='448' visibility='default' id='2557d7a0'>
    <data-member access='private' layout-offset-in-bits='0'>
     <var-decl name='state_' type-id='862e7d59' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='result&lt;long unsigned int&gt;' size-in-bits='448' visibility='default' id='69208bd0'>
    <data-member access='private' layout-offset-in-bits='0'>
     <var-decl name='state_' type-id='f3901209' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='result&lt;std::__cxx11::basic_string&lt;char, std::char_traits&lt;char&gt;, std::allocator&lt;char&gt; &gt; &gt;' size-in-bits='448' visibility='default' id='b4537c97'>
    <data-member access='private' layout-offset-in-bits='0'>
     <var-decl name='state_' type-id='29b075f8' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='result&lt;void&gt;' size-in-bits='448' visibility='default' id='41cd164a'>
    <data-member access='private' layout-offset-in-bits='0'>
     <var-decl name='problem_' type-id='1718649a' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='service' size-in-bits='128' visibility='default' id='8e09d4d2'>
    <member-type access='public'>
     <enum-decl name='until' id='8f01b7fd'>
      <underlying-type type-id='4aba8549' />
      <enumerator name='started' value='0' />
      <enumerator name='writable' value='1' />
      <enumerator name='ended' value='2' />
     </enum-decl>
    </member-type>
    <member-type access='public'>
     <typedef-decl name='answer' type-id='926ecabf' id='97b7d309' />
    </member-type>
    <member-type access='public'>
     <typedef-decl name='completion' type-id='31e76c3a' id='24d12701' />
    </member-type>
    <member-type access='public'>
     <typedef-decl name='milliseconds' type-id='4b67e424' id='16508c11' />
    </member-type>
    <member-type access='private'>
     <class-decl name='impl' visibility='default' is-declaration-only='yes' id='a309e624' />
    </member-type>
    <data-member access='private' static='yes'>
     <var-decl name='no_limit' type-id='366fe181' mangled-name='_ZN7hauberk7service8no_limitE' visibility='default' />
    </data-member>
    <data-member access='private' layout-offset-in-bits='0'>
     <var-decl name='impl_' type-id='793d17f3' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='state_machine' size-in-bits='64' visibility='default' id='67c88986'>
    <member-type access='public'>
     <typedef-decl name='frozen_state' type-id='26df205f' id='b363f8a3' />
    </member-type>
    <member-function access='public' destructor='yes' vtable-offset='-1'>
     <function-decl name='~state_machine' mangled-name='_ZN7hauberk13state_machineD4Ev' visibility='default' binding='global' size-in-bits='64'>
      <parameter type-id='7316bd8c' is-artificial='yes' />
      <parameter type-id='95e97e5e' is-artificial='yes' />
      <return type-id='48b5725f' />
     </function-decl>
    </member-function>
    <member-function access='public' vtable-offset='2'>
     <function-decl name='apply' mangled-name='_ZN7hauberk13state_machine5applyB5cxx11ESt17basic_string_viewIcSt11char_traitsIcEE' visibility='default' binding='global' size-in-bits='64'>
      <parameter type-id='7316bd8c' is-artificial='yes' />
      <parameter type-id='edda6ac0' />
      <return type-id='4a30a7f0' />
     </function-decl>
    </member-function>
    <member-function access='public' const='yes' vtable-offset='3'>
     <function-decl name='snapshot' mangled-name='_ZNK7hauberk13state_machine8snapshotERSo' visibility='default' binding='global' size-in-bits='64'>
      <parameter type-id='aed6af1b' is-artificial='yes' />
      <parameter type-id='d19833bf' />
      <return type-id='48b5725f' />
     </function-decl>
    </member-function>
    <member-function access='public' vtable-offset='4'>
     <function-decl name='restore' mangled-name='_ZN7hauberk13state_machine7restoreERSi' visibility='default' binding='global' size-in-bits='64'>
      <parameter type-id='7316bd8c' is-artificial='yes' />
      <parameter type-id='13008611' />
      <return type-id='48b5725f' />
     </function-decl>
    </member-function>
    <member-function access='public' vtable-offset='5'>
     <function-decl name='freeze' mangled-name='_ZN7hauberk13state_machine6freezeEv' visibility='default' binding='global' size-in-bits='64'>
      <parameter type-id='7316bd8c' is-artificial='yes' />
      <return type-id='b363f8a3' />
     </function-decl>
    </member-function>
    <member-function access='public' const='yes' vtable-offset='6'>
     <function-decl name='group_time_step' mangled-name='_ZNK7hauberk13state_machine15group_time_stepEv' visibility='default' binding='global' size-in-bits='64'>
      <parameter type-id='aed6af1b' is-artificial='yes' />
      <return type-id='4b67e424' />
     </function-decl>
    </member-function>
    <member-function access='public' const='yes' vtable-offset='7'>
     <function-decl name='hash_of_state' mangled-name='_ZNK7hauberk13state_machine13hash_of_stateEv' visibility='default' binding='global' size-in-bits='64'>
      <parameter type-id='aed6af1b' is-artificial='yes' />
      <return type-id='b314a688' />
     </function-decl>
    </member-function>
    <member-function access='public' vtable-offset='8'>
     <function-decl name='view_changed' mangled-name='_ZN7hauberk13state_machine12view_changedERKNS_4viewE' visibility='default' binding='global' size-in-bits='64'>
      <parameter type-id='7316bd8c' is-artificial='yes' />
      <parameter type-id='0e40c459' />
      <return type-id='48b5725f' />
     </function-decl>
    </member-function>
    <member-function access='public' vtable-offset='9'>
     <function-decl name='leadership_changed' mangled-name='_ZN7hauberk13state_machine18leadership_changedEb' visibility='default' binding='global' size-in-bits='64'>
      <parameter type-id='7316bd8c' is-artificial='yes' />
      <parameter type-id='c894953d' />
      <return type-id='48b5725f' />
     </function-decl>
    </member-function>
    <member-function access='public' vtable-offset='10'>
     <function-decl name='state_on_disk' mangled-name='_ZN7hauberk13state_machine13state_on_diskEv' visibility='default' binding='global' size-in-bits='64'>
      <parameter type-id='7316bd8c' is-artificial='yes' />
      <return type-id='fcb0c348' />
     </function-decl>
    </member-function>
   </class-decl>
   <class-decl name='stream' size-in-bits='64' visibility='default' id='e685bccf'>
    <member-type access='public'>
     <enum-decl name='wait' id='69b049c5'>
      <underlying-type type-id='9cac1fee' />
      <enumerator name='read' value='0' />
      <enumerator name='write' value='1' />
      <enumerator name='finish' value='2' />
     </enum-decl>
    </member-type>
    <member-type access='public'>
     <typedef-decl name='milliseconds' type-id='4b67e424' id='195f2ac6' />
    </member-type>
    <member-type access='private'>
     <class-decl name='impl' visibility='default' is-declaration-only='yes' id='483ea111' />
    </member-type>
    <data-member access='private' layout-offset-in-bits='0'>
     <var-decl name='impl_' type-id='76459134' visibility='default' />
    </data-member>
   </class-decl>
   <enum-decl name='condition' id='819e940d'>
    <underlying-type type-id='9cac1fee' />
    <enumerator name='retry' value='1' />
    <enumerator name='reconfigure' value='2' />
    <enumerator name='rejoin' value='3' />
   </enum-decl>
   <enum-decl name='errc' id='7cae12fc'>
    <underlying-type type-id='9cac1fee' />
    <enumerator name='ok' value='0' />
    <enumerator name='not_primary' value='1' />
    <enumerator name='window_full' value='2' />
    <enumerator name='payload_too_large' value='3' />
    <enumerator name='timed_out' value='4' />
    <enumerator name='bad_option' value='5' />
    <enumerator name='bad_file' value='6' />
    <enumerator name='bad_certificate' value='7' />
    <enumerator name='address_in_use' value='8' />
    <enumerator name='bad_address' value='9' />
    <enumerator name='name_in_use' value='10' />
    <enumerator name='refused' value='11' />
    <enumerator name='state_transfer_needed' value='12' />
    <enumerator name='evicted' value='13' />
    <enumerator name='closed' value='14' />
    <enumerator name='superseded' value='15' />
    <enumerator name='internal' value='16' />
    <enumerator name='interrupted' value='17' />
   </enum-decl>
   <enum-decl name='expiry_of' id='223b9a35'>
    <underlying-type type-id='9cac1fee' />
    <enumerator name='own' value='0' />
    <enumerator name='peer' value='1' />
    <enumerator name='anchor' value='2' />
    <enumerator name='quorum' value='3' />
   </enum-decl>
   <enum-decl name='log_level' id='3c9d737f'>
    <underlying-type type-id='9cac1fee' />
    <enumerator name='error' value='0' />
    <enumerator name='warning' value='1' />
    <enumerator name='info' value='2' />
    <enumerator name='debug' value='3' />
   </enum-decl>
   <enum-decl name='option_type' id='68a439da'>
    <underlying-type type-id='9cac1fee' />
    <enumerator name='text' value='0' />
    <enumerator name='boolean' value='1' />
    <enumerator name='integer' value='2' />
    <enumerator name='duration' value='3' />
   </enum-decl>
   <enum-decl name='outcome_kind' id='9c1ef957'>
    <underlying-type type-id='9cac1fee' />
    <enumerator name='committed' value='0' />
    <enumerator name='never' value='1' />
    <enumerator name='unknown' value='2' />
   </enum-decl>
   <enum-decl name='policy_step' id='eca12725'>
    <underlying-type type-id='9cac1fee' />
    <enumerator name='prepared' value='0' />
    <enumerator name='activated' value='1' />
    <enumerator name='aborted' value='2' />
   </enum-decl>
   <enum-decl name='state_verdict' id='44dc9477'>
    <underlying-type type-id='4aba8549' />
    <enumerator name='unchecked' value='0' />
    <enumerator name='verified' value='1' />
    <enumerator name='backup' value='2' />
    <enumerator name='lost' value='3' />
    <enumerator name='unverified' value='4' />
    <enumerator name='foreign' value='5' />
   </enum-decl>
   <class-decl name='application_progress' size-in-bits='128' is-struct='yes' visibility='default' id='294eeedb'>
    <data-member access='public' layout-offset-in-bits='0'>
     <var-decl name='applied' type-id='e0f1fa4c' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='64'>
     <var-decl name='takes_clients' type-id='c894953d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='72'>
     <var-decl name='paces_senders' type-id='c894953d' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='certificate' size-in-bits='768' is-struct='yes' visibility='default' id='3343e7fe'>
    <data-member access='public' layout-offset-in-bits='0'>
     <var-decl name='subject' type-id='4a30a7f0' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='256'>
     <var-decl name='names' type-id='d2fbbdeb' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='448'>
     <var-decl name='fingerprint' type-id='4a30a7f0' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='704'>
     <var-decl name='not_after' type-id='9da381c4' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='command_id' size-in-bits='128' is-struct='yes' visibility='default' id='f9e9ceec'>
    <data-member access='public' layout-offset-in-bits='0'>
     <var-decl name='session' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='64'>
     <var-decl name='number' type-id='9c313c2d' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='donor_request' size-in-bits='576' is-struct='yes' visibility='default' id='893a2537'>
    <data-member access='public' layout-offset-in-bits='0'>
     <var-decl name='member' type-id='4a30a7f0' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='256'>
     <var-decl name='purpose' type-id='4a30a7f0' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='512'>
     <var-decl name='is_notice' type-id='c894953d' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='error' size-in-bits='384' is-struct='yes' visibility='default' id='610f955f'>
    <data-member access='public' layout-offset-in-bits='0'>
     <var-decl name='code' type-id='f9c62964' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='128'>
     <var-decl name='text' type-id='4a30a7f0' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='expiry' size-in-bits='960' is-struct='yes' visibility='default' id='7fd4728c'>
    <data-member access='public' layout-offset-in-bits='0'>
     <var-decl name='what' type-id='223b9a35' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='64'>
     <var-decl name='member' type-id='4a30a7f0' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='320'>
     <var-decl name='subject' type-id='4a30a7f0' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='576'>
     <var-decl name='not_after' type-id='9da381c4' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='640'>
     <var-decl name='days' type-id='f0981eed' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='704'>
     <var-decl name='words' type-id='4a30a7f0' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='farewell' size-in-bits='448' is-struct='yes' visibility='default' id='ed2f208b'>
    <data-member access='public' layout-offset-in-bits='0'>
     <var-decl name='reason' type-id='f9c62964' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='128'>
     <var-decl name='text' type-id='4a30a7f0' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='384'>
     <var-decl name='is_overruled' type-id='c894953d' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='filler' size-in-bits='192' is-struct='yes' visibility='default' id='2c29ef21'>
    <data-member access='public' layout-offset-in-bits='0'>
     <var-decl name='position' type-id='e0f1fa4c' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='64'>
     <var-decl name='past' type-id='e56ddf66' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='fragment' size-in-bits='128' is-struct='yes' visibility='default' id='79bb83cf'>
    <data-member access='public' layout-offset-in-bits='0'>
     <var-decl name='offset' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='64'>
     <var-decl name='is_last' type-id='c894953d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='72'>
     <var-decl name='is_cancelled' type-id='c894953d' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='histogram' size-in-bits='1408' is-struct='yes' visibility='default' id='45f933d7'>
    <data-member access='public' static='yes'>
     <var-decl name='bounds_count' type-id='ce1751af' mangled-name='_ZN7hauberk9histogram12bounds_countE' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='0'>
     <var-decl name='counts' type-id='581f079c' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='1344'>
     <var-decl name='sum_ns' type-id='9c313c2d' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='host' size-in-bits='4160' is-struct='yes' visibility='default' id='76edbb99'>
    <member-type access='public'>
     <typedef-decl name='state_taker' type-id='6b1e898d' id='6deef2db' />
    </member-type>
    <data-member access='public' layout-offset-in-bits='0'>
     <var-decl name='log' type-id='f0c6c81a' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='256'>
     <var-decl name='admit' type-id='743f5312' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='512'>
     <var-decl name='passphrase' type-id='36671a12' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='768'>
     <var-decl name='take_state' type-id='6deef2db' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='1024'>
     <var-decl name='needs_copy' type-id='c894953d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='1032'>
     <var-decl name='may_found' type-id='c894953d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='1088'>
     <var-decl name='card' type-id='4a30a7f0' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='1344'>
     <var-decl name='write' type-id='9bbee553' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='1600'>
     <var-decl name='stop' type-id='fb5eaf68' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='1664'>
     <var-decl name='donors' type-id='d2fbbdeb' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='1856'>
     <var-decl name='thread_begins' type-id='6554d85b' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='2112'>
     <var-decl name='thread_ends' type-id='6554d85b' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='2368'>
     <var-decl name='execute' type-id='dae125b7' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='2624'>
     <var-decl name='waits' type-id='f1e33e9c' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='2880'>
     <var-decl name='last_message' type-id='b314a688' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='3008'>
     <var-decl name='before_copy' type-id='66be8489' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='3264'>
     <var-decl name='has_unplaced_state' type-id='c894953d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='3328'>
     <var-decl name='choose_donors' type-id='8d4cb3da' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='3584'>
     <var-decl name='asks_for_copy' type-id='c894953d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='3592'>
     <var-decl name='state' type-id='44dc9477' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='3648'>
     <var-decl name='generation' type-id='4f835a31' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='3904'>
     <var-decl name='activity' type-id='3942e6bc' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='link_row' size-in-bits='1984' is-struct='yes' visibility='default' id='165faa50'>
    <member-type access='public'>
     <enum-decl name='check' id='300d673d'>
      <underlying-type type-id='9cac1fee' />
      <enumerator name='missing' value='0' />
      <enumerator name='alone' value='1' />
      <enumerator name='agreed' value='2' />
      <enumerator name='disputed' value='3' />
     </enum-decl>
    </member-type>
    <data-member access='public' layout-offset-in-bits='0'>
     <var-decl name='from' type-id='4a30a7f0' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='256'>
     <var-decl name='to' type-id='4a30a7f0' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='512'>
     <var-decl name='word' type-id='300d673d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='544'>
     <var-decl name='encrypted' type-id='c894953d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='576'>
     <var-decl name='version' type-id='4a30a7f0' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='832'>
     <var-decl name='cipher' type-id='4a30a7f0' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='1088'>
     <var-decl name='key_exchange' type-id='4a30a7f0' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='1344'>
     <var-decl name='fingerprint' type-id='4a30a7f0' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='1600'>
     <var-decl name='policy_digest' type-id='4a30a7f0' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='1856'>
     <var-decl name='policy_number' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='1920'>
     <var-decl name='since' type-id='9da381c4' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='log_field' size-in-bits='256' is-struct='yes' visibility='default' id='d271498c'>
    <data-member access='public' layout-offset-in-bits='0'>
     <var-decl name='key' type-id='edda6ac0' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='128'>
     <var-decl name='value' type-id='edda6ac0' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='log_line' size-in-bits='320' is-struct='yes' visibility='default' id='da153b3a'>
    <data-member access='public' layout-offset-in-bits='0'>
     <var-decl name='level' type-id='3c9d737f' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='64'>
     <var-decl name='text' type-id='edda6ac0' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='192'>
     <var-decl name='fields' type-id='ed6c9b93' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='member' size-in-bits='1856' is-struct='yes' visibility='default' id='c8e6ffed'>
    <data-member access='public' layout-offset-in-bits='0'>
     <var-decl name='name' type-id='4a30a7f0' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='256'>
     <var-decl name='id' type-id='4a30a7f0' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='512'>
     <var-decl name='address' type-id='4a30a7f0' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='768'>
     <var-decl name='weight' type-id='f0981eed' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='800'>
     <var-decl name='arbitrator' type-id='c894953d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='808'>
     <var-decl name='catching_up' type-id='c894953d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='832'>
     <var-decl name='certificate' type-id='3343e7fe' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='1600'>
     <var-decl name='card' type-id='4a30a7f0' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='message' size-in-bits='640' is-struct='yes' visibility='default' id='368985ce'>
    <data-member access='public' layout-offset-in-bits='0'>
     <var-decl name='position' type-id='e0f1fa4c' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='64'>
     <var-decl name='sender' type-id='edda6ac0' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='192'>
     <var-decl name='ticket' type-id='ad3630b3' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='256'>
     <var-decl name='payload' type-id='5111082b' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='384'>
     <var-decl name='part' type-id='da9fc1c8' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='576'>
     <var-decl name='cookie' type-id='60ef97f1' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='metrics' size-in-bits='9920' is-struct='yes' visibility='default' id='0f235c40'>
    <data-member access='public' layout-offset-in-bits='0'>
     <var-decl name='group' type-id='4a30a7f0' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='256'>
     <var-decl name='node' type-id='4a30a7f0' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='512'>
     <var-decl name='primary' type-id='c894953d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='520'>
     <var-decl name='leader' type-id='c894953d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='576'>
     <var-decl name='epoch' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='640'>
     <var-decl name='view_number' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='704'>
     <var-decl name='members' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='768'>
     <var-decl name='history_start' type-id='e0f1fa4c' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='832'>
     <var-decl name='held' type-id='e0f1fa4c' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='896'>
     <var-decl name='committed' type-id='e0f1fa4c' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='960'>
     <var-decl name='delivered' type-id='e0f1fa4c' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='1024'>
     <var-decl name='stable' type-id='e0f1fa4c' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='1088'>
     <var-decl name='broadcast_messages' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='1152'>
     <var-decl name='broadcast_bytes' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='1216'>
     <var-decl name='delivered_messages' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='1280'>
     <var-decl name='delivered_bytes' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='1344'>
     <var-decl name='in_flight_bytes' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='1408'>
     <var-decl name='window_bytes' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='1472'>
     <var-decl name='backlog_bytes' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='1536'>
     <var-decl name='throttled' type-id='c894953d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='1600'>
     <var-decl name='waits_for' type-id='4a30a7f0' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='1856'>
     <var-decl name='throttled_times' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='1920'>
     <var-decl name='throttled_ns' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='1984'>
     <var-decl name='awaited_times' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='2048'>
     <var-decl name='links_up' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='2112'>
     <var-decl name='links_refused' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='2176'>
     <var-decl name='dials_failed' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='2240'>
     <var-decl name='refused' type-id='435f47fe' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='3328'>
     <var-decl name='links_dropped' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='3392'>
     <var-decl name='reloads' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='3456'>
     <var-decl name='reloads_failed' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='3520'>
     <var-decl name='certificate_ends' type-id='9da381c4' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='3584'>
     <var-decl name='peer_certificates_end' type-id='9da381c4' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='3648'>
     <var-decl name='anchors_end' type-id='9da381c4' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='3712'>
     <var-decl name='quorum_ends' type-id='9da381c4' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='3776'>
     <var-decl name='elections' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='3840'>
     <var-decl name='refused_messages' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='3904'>
     <var-decl name='fetches' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='3968'>
     <var-decl name='mesh_incomplete' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='4032'>
     <var-decl name='commit_time' type-id='45f933d7' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='5440'>
     <var-decl name='run_time' type-id='45f933d7' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='6848'>
     <var-decl name='state_file_time' type-id='45f933d7' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='8256'>
     <var-decl name='outage_time' type-id='45f933d7' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='9664'>
     <var-decl name='history_file_start' type-id='e0f1fa4c' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='9728'>
     <var-decl name='history_file_seconds' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='9792'>
     <var-decl name='spooled_bytes' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='9856'>
     <var-decl name='spool_file_bytes' type-id='9c313c2d' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='option_info' size-in-bits='192' is-struct='yes' visibility='default' id='80f54acb'>
    <data-member access='public' layout-offset-in-bits='0'>
     <var-decl name='key' type-id='edda6ac0' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='128'>
     <var-decl name='type' type-id='68a439da' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='160'>
     <var-decl name='is_dynamic' type-id='c894953d' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='outcome' size-in-bits='256' is-struct='yes' visibility='default' id='fa939e15'>
    <data-member access='public' layout-offset-in-bits='0'>
     <var-decl name='ticket' type-id='ad3630b3' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='64'>
     <var-decl name='result' type-id='9c1ef957' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='128'>
     <var-decl name='position' type-id='e0f1fa4c' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='192'>
     <var-decl name='cookie' type-id='60ef97f1' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='peer' size-in-bits='1856' is-struct='yes' visibility='default' id='384f83cf'>
    <data-member access='public' layout-offset-in-bits='0'>
     <var-decl name='name' type-id='4a30a7f0' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='256'>
     <var-decl name='address' type-id='4a30a7f0' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='512'>
     <var-decl name='subject' type-id='4a30a7f0' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='768'>
     <var-decl name='issuer' type-id='4a30a7f0' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='1024'>
     <var-decl name='names' type-id='d2fbbdeb' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='1216'>
     <var-decl name='serial' type-id='4a30a7f0' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='1472'>
     <var-decl name='fingerprint' type-id='4a30a7f0' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='1728'>
     <var-decl name='expires' type-id='9da381c4' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='1792'>
     <var-decl name='is_called' type-id='c894953d' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='policy' size-in-bits='1280' is-struct='yes' visibility='default' id='6579e3e1'>
    <data-member access='public' layout-offset-in-bits='0'>
     <var-decl name='position' type-id='e0f1fa4c' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='64'>
     <var-decl name='step' type-id='eca12725' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='128'>
     <var-decl name='number' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='192'>
     <var-decl name='text' type-id='4a30a7f0' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='448'>
     <var-decl name='is_trial' type-id='c894953d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='512'>
     <var-decl name='by' type-id='4a30a7f0' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='768'>
     <var-decl name='culprit' type-id='4a30a7f0' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='1024'>
     <var-decl name='words' type-id='4a30a7f0' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='read_mode' size-in-bits='16' is-struct='yes' visibility='default' id='f8dff587'>
    <data-member access='public' layout-offset-in-bits='0'>
     <var-decl name='is_shared' type-id='c894953d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='8'>
     <var-decl name='is_local' type-id='c894953d' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='recovered_position' size-in-bits='192' is-struct='yes' visibility='default' id='4caf7f1e'>
    <data-member access='public' layout-offset-in-bits='0'>
     <var-decl name='history' type-id='1ddec4d4' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='128'>
     <var-decl name='position' type-id='e0f1fa4c' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='refusals' size-in-bits='1088' is-struct='yes' visibility='default' id='435f47fe'>
    <data-member access='public' layout-offset-in-bits='0'>
     <var-decl name='foreign' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='64'>
     <var-decl name='parameters' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='128'>
     <var-decl name='no_certificate' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='192'>
     <var-decl name='chain' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='256'>
     <var-decl name='date' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='320'>
     <var-decl name='revoked' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='384'>
     <var-decl name='identity' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='448'>
     <var-decl name='version' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='512'>
     <var-decl name='group' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='576'>
     <var-decl name='policy' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='640'>
     <var-decl name='not_allowed' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='704'>
     <var-decl name='host' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='768'>
     <var-decl name='frames' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='832'>
     <var-decl name='crowded' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='896'>
     <var-decl name='timed_out' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='960'>
     <var-decl name='by_peer' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='1024'>
     <var-decl name='other' type-id='9c313c2d' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='state_request' size-in-bits='512' is-struct='yes' visibility='default' id='e9bf74ca'>
    <data-member access='public' layout-offset-in-bits='0'>
     <var-decl name='at' type-id='4caf7f1e' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='192'>
     <var-decl name='to' type-id='e685bccf' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='256'>
     <var-decl name='has' type-id='e2dbef5b' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='uuid' size-in-bits='128' is-struct='yes' visibility='default' id='1ddec4d4'>
    <data-member access='public' layout-offset-in-bits='0'>
     <var-decl name='bytes' type-id='192ef395' visibility='default' />
    </data-member>
   </class-decl>
   <class-decl name='view' size-in-bits='2176' is-struct='yes' visibility='default' id='33d4a87a'>
    <data-member access='public' layout-offset-in-bits='0'>
     <var-decl name='history' type-id='1ddec4d4' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='128'>
     <var-decl name='number' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='192'>
     <var-decl name='epoch' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='256'>
     <var-decl name='primary' type-id='c894953d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='320'>
     <var-decl name='start' type-id='e0f1fa4c' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='384'>
     <var-decl name='protocol' type-id='8f92235e' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='448'>
     <var-decl name='members' type-id='17473751' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='640'>
     <var-decl name='joined' type-id='d2fbbdeb' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='832'>
     <var-decl name='left' type-id='d2fbbdeb' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='1024'>
     <var-decl name='lost' type-id='d2fbbdeb' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='1216'>
     <var-decl name='evicted' type-id='d2fbbdeb' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='1408'>
     <var-decl name='banned' type-id='d2fbbdeb' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='1600'>
     <var-decl name='policy_number' type-id='9c313c2d' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='1664'>
     <var-decl name='policy' type-id='4a30a7f0' visibility='default' />
    </data-member>
    <data-member access='public' layout-offset-in-bits='1920'>
     <var-decl name='leader' type-id='4a30a7f0' visibility='default' />
    </data-member>
   </class-decl>
   <typedef-decl name='cookie_t' type-id='9c313c2d' id='60ef97f1' />
   <typedef-decl name='history_replay' type-id='2448cf7f' id='5d547c86' />
   <typedef-decl name='payload_source' type-id='265921e1' id='643b6bfa' />
   <typedef-decl name='position_t' type-id='9c313c2d' id='e0f1fa4c' />
   <typedef-decl name='ticket_t' type-id='9c313c2d' id='ad3630b3' />
  </namespace-decl>
  <function-type size-in-bits='64' id='650ab529'>
   <parameter type-id='95e97e5e' />
   <return type-id='c894953d' />
  </function-type>
  <function-type size-in-bits='64' id='643d00b4'>
   <parameter type-id='95e97e5e' />
   <return type-id='0f235c40' />
  </function-type>
  <function-type size-in-bits='64' id='b9248546'>
   <parameter type-id='95e97e5e' />
   <return type-id='4caf7f1e' />
  </function-type>
  <function-type size-in-bits='64' id='e67e5faf'>
   <parameter type-id='95e97e5e' />
   <return type-id='fa9b3a87' />
  </function-type>
  <function-type size-in-bits='64' id='a4d41e8d'>
   <return type-id='223e4362' />
  </function-type>
  <function-type size-in-bits='64' id='ffe75410'>
   <return type-id='e325c15d' />
  </function-type>
  <function-type size-in-bits='64' id='f6a8a5d3'>
   <parameter type-id='95e97e5e' />
   <return type-id='9e9c19b3' />
  </function-type>
  <function-type size-in-bits='64' id='4914c1cc'>
   <return type-id='e77f78f1' />
  </function-type>
  <function-type size-in-bits='64' id='dc3a1004'>
   <parameter type-id='95e97e5e' />
   <return type-id='2557d7a0' />
  </function-type>
  <function-type size-in-bits='64' id='4ab8f77c'>
   <parameter type-id='95e97e5e' />
   <return type-id='69208bd0' />
  </function-type>
  <function-type size-in-bits='64' id='54e904a7'>
   <parameter type-id='95e97e5e' />
   <return type-id='b4537c97' />
  </function-type>
  <function-type size-in-bits='64' id='a3e3fa85'>
   <return type-id='41cd164a' />
  </function-type>
  <function-type size-in-bits='64' id='6c46a702'>
   <parameter type-id='95e97e5e' />
   <return type-id='41cd164a' />
  </function-type>
  <function-type size-in-bits='64' id='a63d729f'>
   <return type-id='78905d30' />
  </function-type>
  <function-type size-in-bits='64' id='6efc7bd4'>
   <parameter type-id='95e97e5e' />
   <return type-id='78905d30' />
  </function-type>
  <function-type size-in-bits='64' id='f8ae30ce'>
   <return type-id='8092b0df' />
  </function-type>
  <function-type size-in-bits='64' id='e1bb24a8'>
   <return type-id='8f69b515' />
  </function-type>
  <function-type size-in-bits='64' id='ea2a2923'>
   <parameter type-id='95e97e5e' />
   <return type-id='b7f8c73b' />
  </function-type>
  <function-type size-in-bits='64' id='47f688e7'>
   <return type-id='b314a688' />
  </function-type>
  <function-type size-in-bits='64' id='227ddad6'>
   <parameter type-id='95e97e5e' />
   <return type-id='d1968006' />
  </function-type>
  <function-type size-in-bits='64' id='8c1915cf'>
   <parameter type-id='95e97e5e' />
   <return type-id='66b095cf' />
  </function-type>
  <function-type size-in-bits='64' id='7860108d'>
   <parameter type-id='95e97e5e' />
   <return type-id='18aa01d1' />
  </function-type>
  <function-type size-in-bits='64' id='e01ce560'>
   <return type-id='817de4dd' />
  </function-type>
  <function-type size-in-bits='64' id='77d0108c'>
   <return type-id='68bf85c9' />
  </function-type>
  <function-type size-in-bits='64' id='c0b0e3af'>
   <parameter type-id='95e97e5e' />
   <return type-id='f1c6da8f' />
  </function-type>
  <function-type size-in-bits='64' id='fe1bf6ca'>
   <parameter type-id='95e97e5e' />
   <return type-id='71830f2a' />
  </function-type>
  <function-type size-in-bits='64' id='28622cb4'>
   <parameter type-id='95e97e5e' />
   <return type-id='a0eb0f08' />
  </function-type>
  <function-type size-in-bits='64' id='8352b434'>
   <parameter type-id='95e97e5e' />
   <return type-id='362b5de8' />
  </function-type>
  <function-type size-in-bits='64' id='7dbc7d40'>
   <parameter type-id='95e97e5e' />
   <return type-id='9b898ed4' />
  </function-type>
  <function-type size-in-bits='64' id='8d51b663'>
   <parameter type-id='95e97e5e' />
   <return type-id='d2a6e513' />
  </function-type>
  <function-type size-in-bits='64' id='ae2eaa42'>
   <return type-id='f0981eeb' />
  </function-type>
  <function-type size-in-bits='64' id='ce8664fb'>
   <parameter type-id='95e97e5e' />
   <return type-id='f0981eeb' />
  </function-type>
  <function-type size-in-bits='64' id='ce8664fc'>
   <parameter type-id='95e97e5e' />
   <return type-id='f0981eec' />
  </function-type>
  <function-type size-in-bits='64' id='ee076206'>
   <return type-id='48b5725f' />
  </function-type>
  <function-type size-in-bits='64' id='f712e2b7'>
   <parameter type-id='95e97e5e' />
   <return type-id='48b5725f' />
  </function-type>
  <function-type size-in-bits='64' id='c00ac390'>
   <parameter type-id='297add8b' />
   <return type-id='48b5725f' />
  </function-type>
 </abi-instr>
</abi-corpus>
