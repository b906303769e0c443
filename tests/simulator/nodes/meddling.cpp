// What the operator does to a node that is stopped.
#include "simulator/nodes/administrator.hpp"

namespace hauberk::simulator::nodes {
namespace {

bool tells_past(const std::string& file) {
  return file == "hauberk.state" || file == "hauberk.gvwstate.dat" || file == "grastate.dat" ||
         file == record_name;
}

}  // namespace

void administrator::meddle(node& one) {
  const backup& older = backups_.at(one.index);
  const std::uint64_t how = chance_.below(8);
  if (how == 0) return wipe(one);
  if (how == 4) return clone_to(one);
  if (how == 3) {
    wipe(one);
    one.say("gets its older data alone");  // as from mariadb-backup
    one.replace_data(older.data);
    done_[one.index].is_rolled_back = true;
    return one.reach(moment::data_restored);
  }
  if (how == 2) {
    const bool is_emptied = chance_.percent(40);
    one.say(std::string(is_emptied ? "gets empty" : "gets its older") + " data, and keeps its other files");
    one.replace_data(is_emptied ? tables() : older.data);
    done_[one.index] = {true, !is_emptied, !is_emptied};
    return one.reach(moment::data_restored);
  }
  if (how == 1) {
    one.say("is restored");
    one.disk.restore(older.files);
    one.replace_data(older.data);
    done_[one.index] = {true, true, true, true};
    return one.reach(moment::file_restored);
  }
  for (const std::string& file : one.disk.names())
    if (chance_.percent(35)) meddle_with(one, file);
}

void administrator::meddle_with(node& one, const std::string& file) {
  const volume::image& older = backups_.at(one.index).files;
  meddling& done = done_[one.index];
  done.has_lost_files = true;
  done.has_lost_past = done.has_lost_past || tells_past(file);
  const bool is_text = file == "grastate.dat";
  const std::uint64_t how = chance_.below(4);
  done.has_lost_history = done.has_lost_history || file.ends_with(".history") || file.ends_with(".cache");
  one.say("the operator touches " + file);
  if (how == 0 && older.contains(file)) {
    done.is_rolled_back = true;
    one.disk.write(file, older.at(file));
    one.reach(moment::file_restored);
  } else if (how == 1) {
    const std::string bytes = one.disk.read(file).value_or("");
    const std::size_t left = is_text ? 0 : chance_.below(bytes.size());
    done.is_rolled_back = done.is_rolled_back || left != 0;  // as if its last writes had not been
    one.disk.write(file, bytes.substr(0, left));
    one.reach(moment::file_damaged);
  } else if (how == 2 && is_text) {
    type_position(one);
  } else if (how == 2) {
    one.disk.damage(file, chance_);
    one.reach(moment::file_damaged);
  } else {
    one.disk.remove(file);
    one.reach(moment::file_deleted);
  }
}

// To spare the server a copy, it types the position of another one into grastate.dat, or into a new file.
void administrator::type_position(node& one) {
  const recovered_position at = newest().data().at;
  std::string text = one.disk.read("grastate.dat").value_or("");
  const std::size_t line = text.find("\nseqno:");
  if (line != std::string::npos && chance_.percent(50))
    text.replace(line, text.find('\n', line + 1) - line, "\nseqno: " + std::to_string(at.position));
  else
    text = written_by_hand(at);
  one.disk.write("grastate.dat", text);
  if (chance_.percent(25)) one.replace_data({});
  one.reach(moment::file_damaged);
}

// As when a machine is made from the image of another one.
void administrator::clone_to(node& one) {
  node& model = *shuffled().front();
  if (&model == &one || model.is_arbitrator || one.is_arbitrator) return;
  const backup& image = backups_.at(model.index);
  one.say("gets the older files and data of " + model.name);
  one.disk.restore(image.files);
  one.replace_data(image.data);
  done_[one.index] = {true, true, true, true};
  one.reach(moment::cloned);
}

// It often forgets to name the key that the history file has.
void administrator::edit_options(node& one) {
  file_options& edited = one.history_options;
  if (chance_.percent(40)) edited.size = pick(chance_, {"4M", "8M", "12M"});
  if (chance_.percent(70)) edited.key = chance_.below(file_options::keys + 1);
  edited.names_all_keys = chance_.percent(60);
  one.say("has the options " + edited.text());
  one.reach(moment::options_edited);
}

// Something stands in the way of a start. The operator stops the node, and removes that cause.
void administrator::start_in_vain(node& one) {
  const std::set<std::string> names = one.disk.names();
  const std::vector<std::string> files(names.begin(), names.end());
  const std::uint64_t how = chance_.below(3);
  one.disk.is_full = how == 0;
  if (how == 1 && !files.empty())
    one.disk.foreign_file = one.disk.path_of(files[chance_.below(files.size())]);
  one.say(how == 0 ? "has a full disk" : how == 1 ? "may not open " + one.disk.foreign_file : "will crash");
  one.reach(moment::start_hindered);
  start(one);
  group_.run_for(chance_.below(pick<duration>(chance_, {50ms, 1s, 5s})));
  how == 2 && group_.outlives_crash() ? one.cut_power() : stop_in_order(one);
  one.disk.is_full = false;
  one.disk.foreign_file.clear();
}

// All are down, so each gets the new addresses of the others.
void administrator::move(const std::vector<node*>& all) {
  const std::vector<node*> some = chance_.percent(60) ? all : std::vector{all.front()};
  if (chance_.percent(15)) rename(some);
  if (!chance_.percent(15)) return;
  const std::string network = "10.0." + std::to_string(++moves_) + ".";
  for (node* one : some) {
    one->reach(moment::readdressed);
    one->address = network + std::to_string(one->index + 1);
  }
}

void administrator::rename(const std::vector<node*>& some) {
  const std::string suffix = "r" + std::to_string(++moves_);
  old_names_.clear();
  for (node* one : some) {
    one->reach(moment::renamed);
    old_names_[one->index] = one->name;
    one->name += suffix;
  }
  expect_members();
}

}  // namespace hauberk::simulator::nodes
